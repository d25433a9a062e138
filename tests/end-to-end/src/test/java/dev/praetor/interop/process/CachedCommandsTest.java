package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.HttpsPort;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Common commands start from the startup cache. A class from a jar costs many times as much as a cached one. If this test
 * fails, add the command to {@code commands.txt} in {@code dev.praetor.cli.training}, or repair its line there.
 */
@Tag("slow")
final class CachedCommandsTest {

    private static final int MAX_CLASSES_FROM_JARS = 36;

    /** One command for each large group of classes. */
    private static final String MAIN_COMMANDS = """
        validate agent.hcl api.hcl
        kv put app/color blue
        kv get -http-addr="$HTTPS" -ca-file=ca.pem app/color
        lock jobs/nightly echo held
        services register api.hcl
        config write defaults.hcl
        acl policy create -name=api -rules=@rules.hcl
        status || [ $? -le 2 ]
        """;

    private static final String OTHER_COMMANDS = """
        members
        kv get app/color
        kv export app/ >export.json
        kv import -prefix=copy @export.json
        kv sync -yes settings synced/
        history -prefix=app/
        catalog services
        catalog nodes
        catalog instances api
        watch -type=key -key=app/color
        maint -enable -service=api
        config read -kind=service-defaults -name=api
        intention create -deny web api
        intention list
        connect envoy -bootstrap -sidecar-for=api -grpc-addr=127.0.0.1:8502
        acl token create -policy-name=api
        acl token list
        status api || [ $? -le 2 ]
        doctor || [ $? -le 2 ]
        operator raft list-peers
        snapshot save backup.snap
        snapshot inspect backup.snap
        """;

    private static final Map<String, String> FILES = Map.of(
            "agent.hcl", "data_dir = \"/tmp\"\nbind_addr = \"127.0.0.1\"\nserver = true",
            "api.hcl", "service {\n name = \"api\"\n port = 8080\n connect { sidecar_service {} }\n}",
            "defaults.hcl", "Kind = \"service-defaults\"\nName = \"api\"\nProtocol = \"grpc\"",
            "rules.hcl", "service \"api\" { policy = \"write\" }",
            "settings/api.yml", "timeout: 5s");

    @TempDir
    private Path directory;

    /** The JDK opens every jar to look for a logger or another service, which is a third of a command's CPU time. */
    @Test
    void plainRequestDoesNotSearchTheJars() {
        Map<String, String> environment = Map.of("PRAETOR_JAVA_OPTIONS", "-Xlog:class+init");
        List<String> command = List.of(Executable.path(), "kv", "get", "-http-addr=127.0.0.1:" + Ports.free(), "key");
        assertThat(ExternalProgram.runToExit(Duration.ofMinutes(1), directory, environment, command)
                        .output())
                .contains("Initializing 'java/net/Socket'", "connection refused")
                .doesNotContain("ServiceLoader$LazyClassPathLookupIterator");
    }

    @Test
    void mainCommandsLoadFewClassesFromJars() throws IOException {
        assertFewClassesFromJars(MAIN_COMMANDS);
    }

    @Test
    @Tag("soak")
    void allCommonCommandsLoadFewClassesFromJars() throws IOException {
        assertFewClassesFromJars(MAIN_COMMANDS + OTHER_COMMANDS);
    }

    private void assertFewClassesFromJars(String commands) throws IOException {
        Files.createDirectory(directory.resolve("settings"));
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        HttpsPort https = new HttpsPort();
        Files.writeString(directory.resolve("ca.pem"), https.caPem());
        try (TestAgent agent = DefaultDenyAgents.server(directory, List.of("-hcl", https.configure(directory)))) {
            Map<String, String> environment = Map.of(
                    "CONSUL_HTTP_ADDR",
                    agent.url(),
                    "CONSUL_HTTP_TOKEN",
                    DefaultDenyAgents.ROOT,
                    "HTTPS",
                    https.url(),
                    "PRAETOR_JAVA_OPTIONS",
                    "-Xlog:class+load:file=classes.log::filecount=0");
            assertThat(commands.lines().toList()).allSatisfy(command -> {
                Path log = directory.resolve("classes.log");
                Files.deleteIfExists(log);
                List<String> shell = List.of("sh", "-c", "\"$0\" " + command, Executable.path());
                ExternalProgram.runToExit(Duration.ofMinutes(1), directory, environment, shell)
                        .assertSuccess();
                List<String> classes = Files.readAllLines(log);
                assertThat(classes).as(command).anyMatch(line -> line.contains(" dev.praetor.cli.Main "));
                assertThat(classes)
                        .filteredOn(line -> line.endsWith(".jar"))
                        .as(command)
                        .hasSizeLessThanOrEqualTo(MAX_CLASSES_FROM_JARS);
            });
        }
    }
}
