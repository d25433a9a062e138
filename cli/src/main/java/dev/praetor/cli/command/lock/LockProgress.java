package dev.praetor.cli.command.lock;

import dev.praetor.cli.Terminal;

/** Prints progress messages to standard output if {@code -verbose} is set. Confined to the command's thread. */
record LockProgress(Terminal terminal, boolean verbose) {

    void say(String step) {
        if (verbose) {
            terminal.out().println(step);
            terminal.out().flush();
        }
    }
}
