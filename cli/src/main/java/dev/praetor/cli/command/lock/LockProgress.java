package dev.praetor.cli.command.lock;

import dev.praetor.cli.terminal.Terminal;

/** Prints progress messages to standard output if {@code -verbose} is set. Confined to the command's thread. */
record LockProgress(Terminal terminal, boolean verbose) {

    void print(String step) {
        if (verbose) {
            terminal.out().println(step);
            terminal.out().flush();
        }
    }
}
