package dev.praetor.agent.dns.message;

/** A record cannot be encoded, such as a TXT string over 255 bytes. The query gets no response. */
public final class UnwritableException extends Exception {

    private static final long serialVersionUID = 1L;

    public UnwritableException(String message) {
        super(message);
    }
}
