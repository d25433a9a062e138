package dev.praetor.model.config.rule;

import dev.praetor.base.go.GoQuote;
import java.util.Set;

/** Validates the mutual TLS mode. */
final class MutualTls {

    private static final Set<String> MODES = Set.of("", "strict", "permissive");

    private MutualTls() {}

    static void requireMode(String mode) {
        EntryValidation.require(
                MODES.contains(mode),
                "Invalid MutualTLSMode " + GoQuote.quote(mode)
                        + ". Must be one of \"\", \"strict\", or \"permissive\".");
    }
}
