package dev.praetor.cli.command.snapshot;

import dev.praetor.cli.flag.FlagException;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The FILE argument of the snapshot commands. */
final class FileArgument {

    private FileArgument() {}

    /**
     * Parses the flags, then behaves like {@link #of}. For commands that do not contact an agent; as in Consul, they
     * print a flag error both before and after the flag list.
     */
    static @Nullable String parse(List<String> arguments, FlagSet flags, Terminal terminal) {
        try {
            return of(flags.parse(arguments), terminal);
        } catch (FlagException e) {
            e.print(flags, terminal.error());
            terminal.error().println(e.getMessage());
            return null;
        }
    }

    /** Returns the file name, or null after printing an error if there is not exactly one argument. */
    static @Nullable String of(List<String> arguments, Terminal terminal) {
        if (arguments.isEmpty()) {
            terminal.error().println("Missing FILE argument");
            return null;
        }
        if (arguments.size() > 1) {
            terminal.error().println("Too many arguments (expected 1, got " + arguments.size() + ")");
            return null;
        }
        return arguments.getFirst();
    }
}
