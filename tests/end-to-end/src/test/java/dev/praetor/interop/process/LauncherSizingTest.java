package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.model.join.JoinToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JVM options that the launcher derives from an agent's role and limits. */
@Tag("slow")
@Tag("soak")
final class LauncherSizingTest {

    private static final String C1_ONLY = "-XX:TieredStopAtLevel=1";

    @TempDir
    private Path directory;

    /** Lays out an installation whose {@code java} prints its arguments, on a simulated machine with 64 GiB. */
    @BeforeEach
    void install() throws IOException {
        LauncherFiles.install(directory, text -> text.replace("/proc/", "proc/").replace("/sys/fs/cgroup", "cgroup"));
        write("runtime/bin/java", "#!/bin/sh\n" + LauncherFiles.PRINT_ARGUMENTS);
        Files.setPosixFilePermissions(
                directory.resolve("runtime/bin/java"), PosixFilePermissions.fromString("rwx------"));
        write("runtime/release", "JAVA_VERSION=\"25\"");
        write("cache/jdk", "JAVA_VERSION=\"25\"");
        for (String cache : List.of("agent", "client", "dev")) {
            write("cache/" + cache + ".aot", "");
        }
        write("lib/classpath", "lib/praetor.jar");
        write("proc/meminfo", "MemTotal:       67108864 kB");
        write("proc/self/cgroup", "0::/");
    }

    @ParameterizedTest
    @CsvSource({
        "agent -config-file=client.hcl -data-dir=servers, client",
        "agent -server-port=8400, client",
        "agent -server=false, client",
        "agent -server=false -config-dir servers, client",
        "agent -hcl server=false -config-dir servers, agent",
        "agent -hcl verify_server_hostname=true, client",
        "agent -config-dir retired, agent",
        "agent -config-dir clients, client",
        "agent --config-dir servers -config-file client.hcl, agent",
        "agent -config-file=servers/server.json, agent",
        "agent -config-file=/dev/null, agent",
        "agent -hcl server=true, agent",
        "agent -server, agent",
        "agent -dev, dev",
        "init -run, agent",
        "join -run @server.token, agent",
        "join -run @client.token, client",
        "join -run $(cat client.token), client",
        "join -run -config-dir clients @deleted.token, client",
        "join -run -, agent"
    })
    void usesTheCacheOfTheRole(String arguments, String cache) throws IOException {
        write("client.hcl", "# server = true\n// server = true\nports { server = 8300 }");
        write("servers/server.json", "{\"data_dir\": \"/data\", \"server\": true}");
        write("retired/a.hcl", "server = true");
        write("retired/b.hcl", "server = false");
        write("clients/a.json", "{\"server\": false, \"ports\": {\"server\": 18300}}");
        write("clients/a.hcl.bak", "server = true");
        write("server.token", token(true));
        write("client.token", token(false));
        assertThat(launch("", arguments))
                .contains("/cache/" + cache + ".aot ")
                .doesNotContain("--make-cache")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"node_meta\":{\"rack\":\"#4\",\"url\":\"http://a/\\\"\"},\"server\":true}",
                "server = true // was server = false",
                "/* role */ server = \"true\" /* not server = false */",
                "server = true\nnode_meta { note = \"never set server = false\" }",
                "server = true\n/*\nserver = false\n*/",
                "server = true\nnode_meta { server = \"false\" }",
                "{\"server\":\r\n  true}",
                "{\"Server\": true}",
                "server /* role */ = true",
                "server = 1"
            })
    void stringsAndCommentsDoNotHideAServer(String config) throws IOException {
        write("config/agent.hcl", config);
        assertThat(launch("", "agent -config-dir config")).contains("+UseG1GC", "/cache/agent.aot ");
    }

    @ParameterizedTest
    @CsvSource({
        "agent, 100, max, 36, Serial, true",
        "agent, 128, max, 64, Serial, true",
        "agent, 256, max, 128, G1, true",
        "agent, 4096, max, 2048, G1, false",
        "agent -dev, 4096, max, 2048, Serial, false",
        "agent -server, 200, 10000, 100, Serial, true",
        "agent -server, 1024, 50000, 512, G1, false",
        "agent -server, 2048, 10000, 1024, G1, true",
        "agent -server, 65000, 400000, 31744, G1, false"
    })
    void followsTheLimits(String arguments, long memory, String quota, int heap, String collector, boolean c1Only)
            throws IOException {
        write("cgroup/memory.max", Long.toString(memory << 20));
        write("cgroup/cpu.max", quota + " 100000");
        String options = launch("", arguments);
        assertThat(options)
                .contains("-Xmx" + heap + "m ", "+Use" + collector + "GC", "-XX:AOTCache=")
                .hasLineCount(1);
        assertThat(options.contains(C1_ONLY)).as(options).isEqualTo(c1Only);
    }

    @Test
    void usesTheLowestLimitOfAnyAncestor() throws IOException {
        write("proc/self/cgroup", "0::/a.slice/b.slice/praetor.service");
        write("cgroup/a.slice/memory.max", Long.toString(600 << 20));
        write("cgroup/a.slice/b.slice/memory.max", "max");
        write("cgroup/a.slice/b.slice/cpu.max", "2000 10000");
        write("cgroup/a.slice/b.slice/praetor.service/memory.max", Long.toString(900 << 20));
        assertThat(launch("", "agent -server")).contains("-Xmx300m ", C1_ONLY);
    }

    @Test
    void treatsTheThrottlingThresholdAsALimit() throws IOException {
        write("cgroup/memory.max", Long.toString(900 << 20));
        write("cgroup/memory.high", Long.toString(600 << 20));
        assertThat(launch("", "agent -server")).contains("-Xmx300m ");
    }

    @Test
    void findsTheLimitOfAnInvisibleAncestor() throws IOException {
        write("proc/self/cgroup", "4:memory:/ecs/task/container");
        write("cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
        write("cgroup/memory/memory.stat", "rss 0\nhierarchical_memory_limit " + (512 << 20) + "\ntotal_rss 0");
        assertThat(launch("", "agent -server")).contains("-Xmx256m ");
    }

    @ParameterizedTest
    @CsvSource({
        "25, true",
        "25-ea, true",
        "25.0.3, true",
        "25.0.4.1, true",
        "25.0.5, true",
        "25.0.5.0.1, true",
        "25.0.5.1, false",
        "25.0.6, false",
        "25.0.10, false"
    })
    void turnsOffTheBase64IntrinsicWhereItIsVulnerable(String version, boolean vulnerable) throws IOException {
        write("runtime/release", "JAVA_VERSION=\"" + version + '"');
        for (String command : List.of("agent", "members")) {
            assertThat(launch("", command).contains("-XX:-UseBASE64Intrinsics")).isEqualTo(vulnerable);
        }
    }

    /** Without a cgroup namespace, a container sees the host's path, but its own cgroup is mounted at the root. */
    @Test
    void readsCgroupsVersion1() throws IOException {
        write("proc/self/cgroup", "5:cpuset:/\n4:memory:/docker/a:b\n3:cpu,cpuacct:/docker/a:b\n0::/");
        write("cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
        write("cgroup/cpu/cpu.cfs_quota_us", "-1");
        write("cgroup/cpu/cpu.cfs_period_us", "100000");
        assertThat(launch("", "agent -server")).doesNotContain("-Xmx", C1_ONLY);
        write("cgroup/memory/memory.limit_in_bytes", Long.toString(600 << 20));
        write("cgroup/cpu/cpu.cfs_quota_us", "10000");
        assertThat(launch("", "agent -server")).contains("-Xmx300m ", C1_ONLY);
    }

    @Test
    void keepsTheCacheWithASmallHeapInASmallContainer() throws IOException {
        write("cgroup/memory.max", Long.toString(100 << 20));
        assertThat(launch("-Xmx32m", "agent")).contains("/cache/client.aot ");
    }

    @Test
    void tunesAClientAgentOnlyIfItHasRoom() throws IOException {
        String[] tuning = {"-XX:Tier2ProfileDelayFactor=", "-XX:+UseG1GC ", "-Xmn12m "};
        assertThat(launch("", "agent")).contains(tuning).doesNotContain("-XX:-AOTReplayTraining ");
        assertThat(launch("-Xmn64m", "agent")).doesNotContain("-Xmn12m");
        assertThat(launch("-XX:+UseSerialGC", "agent")).doesNotContain("G1");
        // The JVM would not start with a minimum above the default maximum.
        assertThat(launch("-XX:MinHeapFreeRatio=50", "agent")).doesNotContain("MaxHeapFreeRatio");
        write("cgroup/memory.max", Long.toString(100 << 20));
        assertThat(launch("", "agent")).doesNotContain(tuning);
    }

    /** The JVM would not start if such a file named another collector than the launcher. */
    @ParameterizedTest
    @ValueSource(strings = {"@options", "-XX:VMOptionsFile=options", "-XX:Flags=options", "-XX:MaxRAM=64m"})
    void aClientAgentWithAnUnknownHeapUsesTheSerialCollector(String option) {
        assertThat(launch(option, "agent")).contains("+UseSerialGC").doesNotContain("G1");
        assertThat(launch(option, "agent -server")).contains("+UseG1GC");
    }

    @Test
    void regionsHoldSeveralValuesOfTheMaximumSize() {
        assertThat(launch("-Xmx512m", "agent -server")).contains("-XX:G1HeapRegionSize=4m ");
        assertThat(launch("-Xmx16g", "agent -server")).doesNotContain("G1HeapRegionSize");
    }

    @Test
    void worksWithoutProc() throws IOException {
        Files.move(directory.resolve("proc"), directory.resolve("elsewhere"));
        assertThat(launch("", "agent -server"))
                .contains("+UseG1GC")
                .doesNotContain("-Xmx")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx256m, Serial", "-Xmx1G, G1", "-XX:MaxHeapSize=268435456, Serial", "-XX:MaxRAMPercentage=75.0, G1",
        "-Xmx256m -XX:MaxRAMPercentage=75, Serial", "-Xms800m, G1", "-Xmx1g -XX:+UseSerialGC, Serial",
                "-Xmxlarge, Serial"
    })
    void yieldsToTheHeapOfTheUser(String options, String collector) throws IOException {
        write("cgroup/memory.max", Long.toString(1L << 30));
        assertThat(launch(options, "agent -server"))
                .contains("+Use" + collector + "GC")
                .doesNotContain("-Xmx")
                .hasLineCount(1);
    }

    /** The default initial heap would override these options, or conflict with them and keep the JVM from starting. */
    @ParameterizedTest
    @ValueSource(strings = {"-Xms2g", "-XX:InitialHeapSize=128m", "-XX:MinHeapSize=1g", "-XX:MaxRAM=1g", "@options"})
    void yieldsTheInitialHeap(String option) {
        assertThat(launch(option, "agent -server")).contains("-XX:MaxNewSize=").doesNotContain("-Xms");
    }

    @Test
    void warnsBelowTheMinimumAndStarts() throws IOException {
        write("cgroup/memory.max", Long.toString(64 << 20));
        write("cgroup/cpu.max", "5000 100000");
        assertThat(launch("", "agent"))
                .contains("memory limit is 64 MiB, but a client agent needs at least 96 MiB")
                .contains("CPU limit is 50m, but an agent needs at least 100m", "Main agent");
        assertThat(launch("", "agent -server")).contains("a server agent needs at least 192 MiB");
        assertThat(launch("", "members")).hasLineCount(1);
    }

    private static String token(boolean server) {
        return new JoinToken(server, "dc1", "consul", List.of("127.0.0.1:8501"), "00".repeat(32), "00".repeat(32))
                .encode();
    }

    private void write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }

    private String launch(String javaOptions, String arguments) {
        return ExternalProgram.runToExit(
                        Duration.ofSeconds(60),
                        directory,
                        Map.of("PRAETOR_JAVA_OPTIONS", "", "JAVA_TOOL_OPTIONS", javaOptions),
                        List.of("sh", "-c", "sh praetor " + arguments))
                .assertSuccess();
    }
}
