package dev.praetor.model.chain;

/** Reports config entries that do not form a valid discovery chain. */
public final class ChainException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String text;
    private final String linkingResolver;
    private final boolean overLimit;

    ChainException(String text) {
        this(text, "");
    }

    ChainException(String text, String linkingResolver) {
        this(text, linkingResolver, false);
    }

    private ChainException(String text, String linkingResolver, boolean overLimit) {
        super(text, null, false, false);
        this.text = text;
        this.linkingResolver = linkingResolver;
        this.overLimit = overLimit;
    }

    static ChainException overLimit(String text) {
        return new ChainException(text, "", true);
    }

    /** Returns whether the chain exceeds a limit that Consul does not have. */
    public boolean isOverLimit() {
        return overLimit;
    }

    /** Returns the message, which is never null. */
    public String text() {
        return text;
    }

    /** Returns the name of the resolver that links services of different protocols, or an empty string. */
    public String linkingResolver() {
        return linkingResolver;
    }
}
