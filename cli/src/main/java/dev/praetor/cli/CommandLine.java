package dev.praetor.cli;

import dev.praetor.cli.client.CommandAbortedException;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.terminal.Terminal;
import java.nio.file.InvalidPathException;
import java.util.List;

/**
 * Dispatches a command line to its command, following the rules for help, versions, groups and exit codes in cli.md
 * section 1.
 */
public final class CommandLine {

    private static final int UNKNOWN_COMMAND = 127;

    /** A Consul command that gets a different error from unknown ones. */
    private static final String UNIMPLEMENTED = "resource";

    private CommandLine() {}

    /** Runs a command line (without the program name) and returns the exit code. */
    public static int run(List<String> arguments, Terminal terminal) {
        String completionLine = terminal.environment().getOrDefault("COMP_LINE", "");
        if (!completionLine.isEmpty()) {
            Completion.of(completionLine).forEach(terminal.out()::println);
            return 0;
        }
        int first = 0;
        while (first < arguments.size() && arguments.get(first).startsWith("-")) {
            first++;
        }
        List<String> leadingFlags = arguments.subList(0, first);
        if (leadingFlags.contains("-v") || leadingFlags.contains("-version") || leadingFlags.contains("--version")) {
            return runNamed("version", List.of(), terminal);
        }
        boolean help = isHelpRequest(arguments);
        if (first == arguments.size()) {
            if (help) {
                terminal.out().println(CommandNames.list());
                return 0;
            }
            terminal.error().println(CommandNames.list());
            return UNKNOWN_COMMAND;
        }
        String name = CommandNames.longestMatch(arguments.subList(first, arguments.size()));
        if (arguments.get(first).equals(UNIMPLEMENTED)) {
            terminal.error().println("Praetor does not implement the Consul command \"" + UNIMPLEMENTED + "\" yet.");
            return UNKNOWN_COMMAND;
        }
        if (name.isEmpty() || leadingFlags.contains("--")) {
            terminal.error().println(CommandNames.list());
            return UNKNOWN_COMMAND;
        }
        int words = (int) name.chars().filter(c -> c == ' ').count() + 1;
        List<String> rest = arguments.subList(first + words, arguments.size());
        if (help) {
            terminal.out().println(Commands.create(name).help());
            return 0;
        }
        if (first > 0) {
            terminal.error().println("""
                Invalid flags before the subcommand. If these flags are for
                the subcommand, please put them after the subcommand.
                """);
            return terminal.fail(Commands.create(name).help());
        }
        return runNamed(name, rest, terminal);
    }

    private static int runNamed(String name, List<String> arguments, Terminal terminal) {
        Command command = Commands.create(name);
        int code;
        try {
            code = command.run(arguments, terminal);
        } catch (CommandAbortedException _) {
            return command.abortedExitCode();
        } catch (InvalidPathException e) {
            return terminal.fail("Error! Invalid file name: " + e.getInput());
        }
        if (code == Command.SHOW_HELP) {
            return terminal.fail(command.help());
        }
        return code;
    }

    private static boolean isHelpRequest(List<String> arguments) {
        for (String argument : arguments) {
            if (argument.equals("--")) {
                return false;
            }
            if (argument.equals("-h") || argument.equals("-help") || argument.equals("--help")) {
                return true;
            }
        }
        return false;
    }
}
