package dev.praetor.agent.dns.message;

/** A name in the catalog is not a valid domain name. The query gets SERVFAIL. */
public final class UnwritableException extends Exception {

    private static final long serialVersionUID = 1L;

    public UnwritableException(String message) {
        super(message);
    }
}
