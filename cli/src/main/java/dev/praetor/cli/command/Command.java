package dev.praetor.cli.command;

import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** A CLI command. Each instance runs once, on one thread. */
public interface Command {

    /** Returned by {@link #run} to print the help text to standard error and exit with code 1. */
    int SHOW_HELP = -1;

    /** Runs the command and returns its exit code, or {@link #SHOW_HELP}. */
    int run(List<String> arguments, Terminal terminal);

    /** Prints a usage error, and returns {@link #SHOW_HELP}. */
    default int failWithHelp(Terminal terminal, String message) {
        terminal.error().println(message + "\n");
        return SHOW_HELP;
    }

    /** The exit code after invalid flags or client settings. */
    default int abortedExitCode() {
        return 1;
    }

    /** Returns the help text, without a trailing newline. */
    String help();
}
