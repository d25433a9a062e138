package dev.praetor.agent.dns.edge;

/** A query got no slot or missed its deadline. It has no stack trace, because an outage causes thousands per second. */
final class DroppedException extends Exception {

    private static final long serialVersionUID = 1;

    DroppedException(String message) {
        super(message, null, false, false);
    }
}
