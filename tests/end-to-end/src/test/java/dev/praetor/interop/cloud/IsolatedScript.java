package dev.praetor.interop.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs a script from the test resources with loopback as its only interface and without this machine's credentials. Its
 * processes end with it.
 */
public final class IsolatedScript {

    private static final List<String> UNSHARE = List.of("unshare", "-rnpf", "--mount-proc", "--kill-child");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private IsolatedScript() {}

    /** Runs a script of the {@code cloud} directory. */
    static void assertPasses(String script, Path directory, String... arguments) {
        assertPasses(Path.of("cloud", script), directory, arguments);
    }

    /**
     * Asserts that the script passes. Its arguments are the praetor executable and the given ones.
     *
     * @param script relative to the test resources
     */
    public static void assertPasses(Path script, Path directory, String... arguments) {
        assertPasses(TIMEOUT, script, directory, arguments);
    }

    /** Like {@link #assertPasses(Path, Path, String...)}, for a long script. Returns its output. */
    public static String assertPasses(Duration timeout, Path script, Path directory, String... arguments) {
        List.of("unshare", "ip", "bash", "curl").forEach(ExternalProgram::require);
        Prerequisites.assume(
                run(TIMEOUT, directory, List.of("true")).status() == 0, "needs a machine that allows containers");
        List<String> command = new ArrayList<>(
                List.of("env", "-i", "PATH=" + System.getenv("PATH"), "JAVA_HOME=" + System.getProperty("java.home")));
        AgentEnvironment.INHERITED.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(
                "bash",
                Executable.root()
                        .resolve("tests/end-to-end/src/test/resources")
                        .resolve(script)
                        .toString(),
                Executable.path()));
        command.addAll(List.of(arguments));

        String output = run(timeout, directory, command).assertSuccess();
        assertThat(output).contains("PASSED");
        return output;
    }

    private static ExternalProgram.Result run(Duration timeout, Path directory, List<String> command) {
        return ExternalProgram.runToExit(
                timeout,
                directory,
                Map.of(),
                Stream.concat(UNSHARE.stream(), command.stream()).toList());
    }
}
