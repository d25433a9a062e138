package dev.praetor.cli.command;

import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** A command that only groups subcommands. Run on its own, it prints its help and fails. */
public final class GroupCommand implements Command {

    private final String usage;
    private final String subcommands;

    public GroupCommand(String usage, String subcommands) {
        this.usage = usage;
        this.subcommands = subcommands;
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        return SHOW_HELP;
    }

    @Override
    public String help() {
        return usage + "\n" + subcommands;
    }
}
