package dev.praetor.cli.client;

import dev.praetor.cli.flag.FlagException;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The setup shared by all commands: parsing flags and creating a client. On failure, each method prints the error and
 * returns null, and the command exits with code 1.
 */
public final class CommandSetup {

    private CommandSetup() {}

    /** Returns the positional arguments, or null after printing a flag error. */
    public static @Nullable List<String> parse(List<String> arguments, FlagSet flags, Terminal terminal) {
        try {
            return flags.parse(arguments);
        } catch (FlagException e) {
            e.print(flags, terminal.error(), terminal.isStderrTty());
            return null;
        }
    }

    /** Like {@link #parse}, but prints the error twice, as some Consul commands do. */
    public static @Nullable List<String> parseWithRepeatedError(
            List<String> arguments, FlagSet flags, Terminal terminal) {
        try {
            return flags.parse(arguments);
        } catch (FlagException e) {
            e.print(flags, terminal.error());
            if (!e.isHelp()) {
                terminal.error().println("Failed to parse args: " + e.getMessage());
            }
            return null;
        }
    }

    /** Returns a client, or null after printing the error. */
    public static @Nullable ConsulClient connect(ClientFlags flags, Terminal terminal) {
        return connect(flags, "Error connecting to Consul agent: ", terminal);
    }

    /**
     * Returns a client, or null after printing the error with a custom prefix.
     *
     * @param errorPrefix the prefix of the error message
     */
    public static @Nullable ConsulClient connect(ClientFlags flags, String errorPrefix, Terminal terminal) {
        try {
            return flags.connect(terminal);
        } catch (ClientException e) {
            terminal.error().println(errorPrefix + e.getMessage());
            return null;
        }
    }
}
