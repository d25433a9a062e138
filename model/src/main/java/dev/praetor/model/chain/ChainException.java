package dev.praetor.model.chain;

/** Reports config entries that do not form a valid discovery chain. */
public final class ChainException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String text;
    private final String linkingResolver;

    ChainException(String text) {
        this(text, "");
    }

    ChainException(String text, String linkingResolver) {
        super(text, null, false, false);
        this.text = text;
        this.linkingResolver = linkingResolver;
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
