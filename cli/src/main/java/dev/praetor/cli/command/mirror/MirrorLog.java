package dev.praetor.cli.command.mirror;

import dev.praetor.cli.format.LogLine;
import dev.praetor.cli.terminal.Terminal;

/** Writes the mirror's messages to standard error. */
record MirrorLog(Terminal terminal) {

    void info(String message) {
        print("INFO", message);
    }

    void error(String message) {
        print("ERROR", message);
    }

    private void print(String level, String message) {
        terminal.error().println(LogLine.now(level, message));
        terminal.error().flush();
    }
}
