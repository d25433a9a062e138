package dev.praetor.interop.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.CommandLine;
import dev.praetor.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the CLI still accepts every released command and flag. */
final class ReleasedCommandsTest {

    private static final String UNDEFINED = "-no-such-flag";

    @TempDir
    Path directory;

    @Test
    void releasedCommandsStillExist() {
        assertThat(ReleasedInterfaces.list("command").stream().filter(command -> !exists(command)))
                .as("released commands that were removed")
                .isEmpty();
    }

    @Test
    void releasedFlagsAreStillAccepted() {
        assertThat(ReleasedInterfaces.list("flag").stream().filter(entry -> !isAccepted(entry)))
                .as("released flags that were removed")
                .isEmpty();
    }

    /** Uses shell completion, because an unknown subcommand with {@code -h} prints its parent's help and succeeds. */
    private static boolean exists(String command) {
        String lastWord = command.substring(command.lastIndexOf(' ') + 1);
        return run("", Map.of("COMP_LINE", "praetor " + command)).lines().anyMatch(lastWord::equals);
    }

    /**
     * Passes the flag followed by an undefined flag, so that the command never gets past parsing. The parser reports
     * the first problem: the undefined flag or an invalid value if it knows the released flag, and otherwise that flag.
     */
    private boolean isAccepted(String commandAndFlag) {
        String flag = commandAndFlag.substring(commandAndFlag.lastIndexOf(' ') + 1);
        String output = run(
                commandAndFlag + "=1 " + UNDEFINED,
                Map.of("CONSUL_HTTP_ADDR", "unix://" + directory.resolve("no-agent")));
        return output.contains("not defined: " + UNDEFINED) || output.contains("value \"1\" for flag " + flag + ":");
    }

    private static String run(String arguments, Map<String, String> environment) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, UTF_8);
        CommandLine.run(
                List.of(arguments.split(" ", -1)),
                new Terminal(InputStream.nullInputStream(), stream, stream, environment));
        return output.toString(UTF_8);
    }
}
