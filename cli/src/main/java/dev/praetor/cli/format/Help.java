package dev.praetor.cli.format;

import dev.praetor.cli.flag.FlagSet;

/** Builds help texts. */
public final class Help {

    private Help() {}

    /**
     * Builds a command's help text, with its own flags before the shared ones.
     *
     * @param description starts with the usage line and has no trailing newline
     * @param client the flags for the "HTTP API Options" section
     * @param flags the flags for the "Command Options" section
     */
    public static String of(String description, FlagSet client, FlagSet flags) {
        String clientText = client.help();
        String commandText = flags.help();
        StringBuilder out = new StringBuilder(description).append('\n');
        if (!commandText.isEmpty()) {
            out.append("\nCommand Options\n").append(commandText);
        }
        if (!clientText.isEmpty()) {
            out.append("\nHTTP API Options\n").append(clientText);
        }
        return out.toString().stripTrailing();
    }
}
