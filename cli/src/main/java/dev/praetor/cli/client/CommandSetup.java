package dev.praetor.cli.client;

import dev.praetor.cli.flag.FlagException;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/**
 * The setup shared by all commands: parsing flags and creating a client. On failure, a method normally prints the error
 * and throws {@link CommandAbortedException}.
 */
public final class CommandSetup {

    private CommandSetup() {}

    /** Returns the positional arguments. */
    public static List<String> parse(List<String> arguments, FlagSet flags, Terminal terminal) {
        try {
            return parseOrThrow(arguments, flags, terminal);
        } catch (FlagException e) {
            e.print(flags, terminal.error(), terminal.isStderrTty());
            throw new CommandAbortedException();
        }
    }

    /** Like {@link #parse}, but prints the error twice, as some Consul commands do. */
    public static List<String> parseWithRepeatedError(List<String> arguments, FlagSet flags, Terminal terminal) {
        try {
            return parseOrThrow(arguments, flags, terminal);
        } catch (FlagException e) {
            e.print(flags, terminal.error());
            if (!e.isHelp()) {
                terminal.error().println("Failed to parse args: " + e.getMessage());
            }
            throw new CommandAbortedException();
        }
    }

    /** Returns the positional arguments, or aborts if they are a mistake. The caller prints an error in a flag. */
    public static List<String> parseOrThrow(List<String> arguments, FlagSet flags, Terminal terminal)
            throws FlagException {
        List<String> positional = flags.parse(arguments);
        if (flags.arguments() == FlagSet.Arguments.REJECTED) {
            rejectArguments(arguments, positional, terminal);
        }
        for (String name : flags.misplaced(arguments, positional)) {
            String advice = " Put flags first, or put -- before the arguments if this is intended.";
            if (flags.arguments() != FlagSet.Arguments.TOLERATED) {
                throw abort(
                        terminal,
                        "-" + name
                                + " follows an argument, so it would not act as a flag. Quote a value that has spaces."
                                + advice);
            }
            terminal.error()
                    .println("Warning: -" + name + " follows an argument, so it is treated as an argument too."
                            + advice);
        }
        return positional;
    }

    /** Aborts the command if it has a positional argument. */
    public static void rejectArguments(List<String> arguments, List<String> positional, Terminal terminal) {
        if (!positional.isEmpty()) {
            // Anything longer than a word may be a secret.
            String word = positional.getFirst();
            throw abort(
                    terminal,
                    "Unexpected argument " + (word.matches("[A-Za-z0-9]{0,12}") ? '"' + word + "\" " : "")
                            + "at position " + (arguments.size() - positional.size() + 1)
                            + ". This command takes only flags. Write each as -name=value, and quote a value that has"
                            + " spaces.");
        }
    }

    public static ConsulClient connect(ClientFlags flags, Terminal terminal) {
        return connect(flags, "Error connecting to Consul agent: ", terminal);
    }

    public static ConsulClient connect(ClientFlags flags, String errorPrefix, Terminal terminal) {
        try {
            return flags.connect(terminal);
        } catch (ClientException e) {
            throw abort(terminal, errorPrefix + e.getMessage());
        }
    }

    /** Prints an error, and returns the exception that ends the command. */
    public static CommandAbortedException abort(Terminal terminal, String message) {
        terminal.error().println(message);
        return new CommandAbortedException();
    }
}
