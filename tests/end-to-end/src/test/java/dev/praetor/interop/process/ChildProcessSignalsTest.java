package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the agent and CLI commands survive whatever their child processes do with signals and terminals. */
@Tag("slow")
@Tag("soak")
final class ChildProcessSignalsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private static Path directory;

    private static TestAgent agent;

    @BeforeAll
    static void startAgent() {
        agent = TestAgent.start(directory, List.of("-dev", "-enable-script-checks"));
    }

    /** Starts a command without a terminal, as a service manager would. */
    private static Process start(Path output, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("setsid", Executable.path()));
        command.addAll(List.of(arguments));
        return start(output, command);
    }

    private static Process start(Path output, List<String> command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().putAll(agent.environment());
        return builder.start();
    }

    private static void signal(String name, Process process) throws IOException, InterruptedException {
        int status = new ProcessBuilder("/bin/sh", "-c", "kill -" + name + " " + process.pid())
                .start()
                .waitFor();
        assertThat(status).isZero();
    }

    @Test
    void agentOutlivesAScriptThatSignalsItsGroup() {
        agent.put("/v1/agent/check/register", """
            {"ID": "zero", "Name": "zero", "Interval": "1s", "Args": ["sh", "-c", "echo all; kill 0; sleep 60"]}\
            """);
        await().atMost(TIMEOUT)
                .until(() -> agent.get("/v1/agent/checks").body().contains("\"Output\": \"all\\n\"")
                        || agent.get("/v1/agent/checks").body().contains("\"Output\":\"all\\n\""));
        assertThat(agent.process().isAlive()).isTrue();
    }

    @Test
    void lockForwardsSignals() throws Exception {
        Path output = directory.resolve("lock");
        Process lock = start(
                output,
                "lock",
                "signals",
                "trap 'echo again' USR1; trap 'echo bye; exit 0' TERM; echo ready; while :; do sleep 0.1; done");
        await().atMost(TIMEOUT).until(() -> Files.readString(output).contains("ready"));
        signal("USR1", lock);
        await().atMost(TIMEOUT).until(() -> Files.readString(output).contains("again"));
        assertThat(lock.isAlive()).isTrue();
        signal("TERM", lock);
        assertThat(lock.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readString(output)).contains("bye");
        assertThat(agent.get("/v1/kv/signals?keys").statusCode()).isEqualTo(404);
    }

    @Test
    void jobStopsWhenOnlyLockIsKilled() throws Exception {
        Path output = directory.resolve("killed");
        // An orphan in another session, and a child with an empty environment.
        Process lock = start(
                output, "lock", "killed", "(setsid sleep 600 & echo $!); env -i sleep 600 & echo $!; echo $$; wait");
        await().atMost(TIMEOUT).until(() -> Files.readAllLines(output).size() == 3);
        List<String> job = Files.readAllLines(output);
        assertThat(job).allMatch(ChildProcessSignalsTest::hasCommand, "runs");

        signal("KILL", lock);

        await().atMost(TIMEOUT).until(() -> job.stream().noneMatch(ChildProcessSignalsTest::hasCommand));
    }

    /** A zombie has no command. */
    private static boolean hasCommand(String id) {
        return ProcessHandle.of(Long.parseLong(id))
                .flatMap(process -> process.info().command())
                .isPresent();
    }

    @Test
    void monitorOutlivesTheSignalForAMetricsDump() throws Exception {
        Path output = directory.resolve("monitor");
        Process monitor = start(output, "monitor", "-log-level=debug");
        await().atMost(TIMEOUT).until(() -> {
            agent.get("/v1/status/leader");
            return Files.readString(output).contains("/v1/status/leader");
        });
        signal("USR1", monitor);
        signal("TERM", monitor);
        assertThat(monitor.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(monitor.exitValue()).isZero();
    }

    @Test
    void lockOutlivesAProgramThatSignalsItsGroup() throws Exception {
        Path output = directory.resolve("zero");
        Process lock = start(output, "lock", "-verbose", "zero", "kill 0; sleep 60");
        assertThat(lock.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readString(output)).contains("signal: terminated", "Cleanup succeeded\n");
    }

    /** {@code cat} exits only once the job has closed its output too. */
    @Test
    void killingTheGroupOfLockEndsItsJob(@TempDir Path work) throws Exception {
        Path output = work.resolve("output");
        String job = "kill -s KILL -- -$PPID; while [ -e " + work + " ]; do echo survived; sleep 1; done";
        Process pipeline = start(
                output, List.of("sh", "-c", "setsid \"$0\" lock -verbose group \"$1\" | cat", Executable.path(), job));
        assertThat(pipeline.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readString(output)).contains("Starting handler").doesNotContain("survived");
    }

    /** The job shares its process group with the rest of the pipeline, which must survive. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lockStopsTheCommandsOfAKilledShellBeforeItReleases(boolean terminal, @TempDir Path work) throws Exception {
        Path job = Files.writeString(work.resolve("job"), """
            trap 'curl -s "$CONSUL_HTTP_ADDR/v1/kv/orphan/.lock"; exit' TERM
            sleep 30 &
            kill -KILL $PPID
            wait
            """);
        String pipeline = Executable.path() + " lock -verbose orphan 'sh " + job + "; true' | cat";
        Path output = work.resolve("output");
        Process lock = start(
                output,
                terminal ? List.of("script", "-qec", pipeline, "/dev/null") : List.of("setsid", "sh", "-c", pipeline));
        assertThat(lock.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readString(output)).containsSubsequence("\"Session\"", "releasing lock", "Cleanup succeeded");
    }

    /**
     * The worker is an orphan before anything signals it, has none of the job's variables, and may have left its session.
     * When it is told to stop, it reads the lock's key, and leaves a last process behind that takes a little longer.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "env -i | kill -s TERM $PPID; sleep 600",
                "env -i setsid | kill -s KILL $$",
                "env -i setsid | kill -s TERM 0",
                "env -i setsid | trap exit TERM; kill -s TERM 0"
            })
    void lockReleasesOnlyAfterEveryOrphanHasExited(String wrapper, String ending, @TempDir Path work) throws Exception {
        Path worker = Files.writeString(work.resolve("worker"), """
            trap '(sleep 0.3; curl -s "$1/v1/kv/$2/.lock") & exit' TERM
            : >"$0.started"
            while [ -e "$0" ]; do sleep 0.1; done
            """);
        String key = work.getFileName().toString();
        String job = "(%s sh %s $CONSUL_HTTP_ADDR %s &); until [ -e %s.started ]; do sleep 0.05; done; %s"
                .formatted(wrapper, worker, key, worker, ending);
        Path output = work.resolve("output");
        assertThat(start(output, "lock", "-verbose", key, job).waitFor(60, TimeUnit.SECONDS))
                .isTrue();
        assertThat(Files.readString(output)).containsSubsequence("\"Session\"", "Cleanup succeeded");
    }

    /** The command may not signal the worker, as after {@code sudo}, because it lacks that capability. */
    @Test
    void lockHoldsOnWhileAProcessSurvivesSigkill(@TempDir Path work) throws Exception {
        assumeTrue(Files.getAttribute(work, "unix:uid").equals(0), "needs root");
        String worker = "setpriv --reuid=65534 sh -c 'echo worker $$; kill -s STOP $$'";
        Path output = work.resolve("output");
        Process lock = start(
                output,
                List.of(
                        "setsid",
                        "setpriv",
                        "--bounding-set=-kill",
                        Executable.path(),
                        "lock",
                        "survivor",
                        worker + "; true"));
        await().atMost(TIMEOUT).until(() -> Files.readString(output).matches("(?s).*worker \\d+\n"));
        long id = Long.parseLong(
                Files.readString(output).replaceFirst("(?s).*worker ", "").strip());
        ProcessHandle survivor = ProcessHandle.of(id).orElseThrow();
        try {
            signal("TERM", lock);
            await().atMost(TIMEOUT).until(() -> Files.readString(output).contains("survived SIGKILL: [" + id + "]"));
            assertThat(agent.get("/v1/kv/survivor/.lock").body()).contains("\"Session\"");
            assertThat(lock.isAlive()).isTrue();
        } finally {
            survivor.destroyForcibly();
        }
        assertThat(lock.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(agent.get("/v1/kv/survivor/.lock").statusCode()).isEqualTo(404);
    }

    /** A zombie would keep its entry in {@code /proc}. More orphans exit together with the job. */
    @Test
    void lockReapsOrphansAndStillReportsTheJobsStatus(@TempDir Path work) throws Exception {
        String job = "id=$(sleep 0.1 & echo $!); while [ -e /proc/$id ]; do sleep 0.05; done;"
                + " for _ in 1 2 3 4 5 6 7 8; do true & done; exit 3";
        Path output = work.resolve("output");
        Process lock = start(output, "lock", "-child-exit-code", "reap", job);
        assertThat(lock.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(lock.exitValue()).isEqualTo(2);
        assertThat(Files.readString(output)).contains("exit status 3");
    }

    /** The shell's background process becomes a child of the command, but it is not part of the job. */
    @Test
    void lockSparesTheChildrenThatItHasInherited(@TempDir Path work) throws Exception {
        Path output = work.resolve("output");
        String script = "(until [ -e $1/go ] || [ ! -e $1 ]; do sleep 0.1; done; echo survived) &"
                + " exec \"$0\" lock inherited '(sleep 600 & echo $! >'$1'/id); kill -s KILL $$'";
        Process lock = start(output, List.of("setsid", "sh", "-c", script, Executable.path(), work.toString()));
        assertThat(lock.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(Path.of("/proc", Files.readString(work.resolve("id")).strip()))
                .doesNotExist();
        Files.createFile(work.resolve("go"));
        await().atMost(TIMEOUT).until(() -> Files.readString(output).contains("survived"));
    }

    /** The job is the service itself, so it may notify the service manager. */
    @Test
    void lockPassesOnTheCallersEnvironment(@TempDir Path work) throws Exception {
        Path output = work.resolve("output");
        List<String> command = new ArrayList<>(List.of("env", "-u", "LANG", "-u", "LC_ALL", "-u", "LC_CTYPE"));
        command.addAll(List.of("NOTIFY_SOCKET=" + work, Executable.path(), "lock", "environment"));
        command.add("echo \"$NOTIFY_SOCKET ${LC_CTYPE-unset} ${LC_ALL-unset}\"");
        assertThat(start(output, command).waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readString(output)).contains(work + " unset unset\n");
    }

    @Test
    void lockKeepsADaemonAfterANormalExit(@TempDir Path work) throws Exception {
        Path output = work.resolve("output");
        String daemon = "(until [ -e %1$s/go ] || [ ! -e %1$s ]; do sleep 0.1; done; echo survived) &".formatted(work);
        assertThat(start(output, "lock", "daemon", daemon).waitFor(60, TimeUnit.SECONDS))
                .isTrue();
        Files.createFile(work.resolve("go"));
        await().atMost(TIMEOUT).until(() -> Files.readString(output).contains("survived"));
    }

    /** {@code cat} exits only once Envoy has closed its output too. */
    @ParameterizedTest
    @ValueSource(strings = {"", "-"})
    void killingConnectEnvoyOrItsGroupEndsEnvoy(String group, @TempDir Path work) throws Exception {
        Path envoy = Files.writeString(work.resolve("envoy"), """
            #!/bin/sh
            cat "$2" >/dev/null
            # Waits for the shell that watches this process.
            until pgrep -x -P $PPID sh >/dev/null; do [ -e "$0" ] || exit; sleep 0.1; done
            echo started
            kill -s KILL -- %s$PPID
            while [ -e "$0" ]; do sleep 1; done
            """.formatted(group));
        Files.setPosixFilePermissions(envoy, PosixFilePermissions.fromString("rwx------"));
        assertThat(agent.put("/v1/agent/service/register", """
            {"Name": "web", "Port": 80, "Connect": {"SidecarService": {}}}
            """).statusCode()).isEqualTo(200);
        String pipeline =
                "setsid \"$0\" connect envoy -sidecar-for=web -grpc-addr=127.0.0.1:1 -ignore-envoy-compatibility"
                        + " -envoy-binary \"$1\" | cat";
        Path output = work.resolve("output");

        Process command = start(output, List.of("sh", "-c", pipeline, Executable.path(), envoy.toString()));

        assertThat(command.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readString(output)).contains("started");
    }

    @Test
    void watchForwardsSignals() throws Exception {
        Path output = directory.resolve("watch");
        Process watch = start(
                output,
                "watch",
                "-type=nodes",
                "trap 'echo bye; exit 0' TERM; echo ready; while :; do sleep 0.1; done");
        await().atMost(TIMEOUT).until(() -> Files.readString(output).contains("ready"));
        signal("TERM", watch);
        assertThat(watch.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(watch.exitValue()).isZero();
        await().atMost(TIMEOUT).until(() -> Files.readString(output).contains("bye"));
    }
}
