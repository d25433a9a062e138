package dev.praetor.cli.command.connect.envoy;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;
import org.jspecify.annotations.Nullable;

/** Validates port numbers from flags and from the agent's JSON. */
final class Ports {
    private static final int MAX = 65_535;

    private Ports() {}

    /** Returns 0 for an absent value. */
    static int parse(String setting, @Nullable Object value) throws ClientException {
        String text = value == null ? "0" : value.toString();
        if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) > MAX) {
            throw new ClientException(
                    "invalid " + setting + " " + GoQuote.quote(text) + ": expected a port up to " + MAX);
        }
        return Integer.parseInt(text);
    }
}
