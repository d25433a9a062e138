package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;

/**
 * A log command that creates or changes a peering.
 *
 * @param op one of the constants
 * @param peering only the fields that the operation names are used
 */
@GoStruct("PeeringWrite")
public record PeeringWrite(String op, Peering peering, String secret) {

    /** Creates an accepting peering unless the name exists, and sets its establishment secret. */
    public static final String GENERATE = "generate";

    /** Creates or replaces a dialing peering. With a secret, it is ready to open its stream. */
    public static final String ESTABLISH = "establish";

    /** Sets the server addresses of the peering with this ID. */
    public static final String ADDRESSES = "addresses";

    /** Marks the peering with this ID for deletion. */
    public static final String MARK_DELETED = "mark-deleted";

    /** Omits the secret. */
    @Override
    public String toString() {
        return "PeeringWrite[" + op + " " + peering.name() + "]";
    }
}
