package dev.praetor.cli.command;

import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** The {@code -format} flag of a command that takes no arguments and prints a report. */
public final class ReportFormat {
    private final Setting<String> format;

    public ReportFormat(FlagSet flags) {
        format = flags.string("format", "pretty", "Output format: pretty or json.");
    }

    /** Checks the flag and the positional arguments, and prints any error. */
    public boolean accepts(List<String> positional, Terminal terminal) {
        if (!positional.isEmpty()) {
            terminal.error().println("Too many arguments (expected 0, got " + positional.size() + ")");
            return false;
        }
        if (!List.of("pretty", "json").contains(format.get())) {
            terminal.error().println("Unknown format: " + format.get() + "; use pretty or json");
            return false;
        }
        return true;
    }

    public boolean isJson() {
        return format.get().equals("json");
    }
}
