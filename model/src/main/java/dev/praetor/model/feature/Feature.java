package dev.praetor.model.feature;

/**
 * A set of RPC methods, log commands and tables that a server supports either completely or not at all. A cluster uses
 * a feature only when every server supports it.
 *
 * @param name the stable name that servers exchange and store, such as {@code history}
 */
public record Feature(String name) {

    /** Everything that servers supported before features had names. It is never gated. */
    public static final Feature BASELINE = new Feature("baseline");

    public boolean isGated() {
        return !equals(BASELINE);
    }
}
