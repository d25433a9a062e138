package dev.praetor.cli.command.snapshot;

import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.flag.FlagException;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** The FILE argument of the snapshot commands. */
final class FileArgument {

    /** Stands for standard input or output, except in {@code snapshot save}, where Consul takes it for a name. */
    static final String STANDARD_STREAM = "-";

    private FileArgument() {}

    /**
     * Parses the flags, then behaves like {@link #of}. For commands that do not contact an agent; as in Consul, they
     * print a flag error both before and after the flag list.
     */
    static String parse(List<String> arguments, FlagSet flags, Terminal terminal) {
        try {
            return of(CommandSetup.parseOrThrow(arguments, flags, terminal), terminal);
        } catch (FlagException e) {
            e.print(flags, terminal.error());
            throw CommandSetup.abort(terminal, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the file name, or aborts the command if there is not exactly one argument. */
    static String of(List<String> arguments, Terminal terminal) {
        if (arguments.isEmpty()) {
            throw CommandSetup.abort(terminal, "Missing FILE argument");
        }
        if (arguments.size() > 1) {
            throw CommandSetup.abort(terminal, "Too many arguments (expected 1, got " + arguments.size() + ")");
        }
        return arguments.getFirst();
    }
}
