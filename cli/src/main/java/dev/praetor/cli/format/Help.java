package dev.praetor.cli.format;

import dev.praetor.cli.flag.FlagSet;

/** Builds help texts. */
public final class Help {

    private Help() {}

    /**
     * Builds a command's help text.
     *
     * @param prose starts with the usage line and has no trailing newline
     * @param client the flags for the "HTTP API Options" section
     * @param flags the flags for the "Command Options" section
     */
    public static String of(String prose, FlagSet client, FlagSet flags) {
        String clientText = client.help();
        String ownText = flags.help();
        StringBuilder out = new StringBuilder(prose).append('\n');
        if (!clientText.isEmpty()) {
            out.append("\nHTTP API Options\n").append(clientText);
        }
        if (!ownText.isEmpty()) {
            out.append("\nCommand Options\n").append(ownText);
        }
        return out.toString().stripTrailing();
    }
}
