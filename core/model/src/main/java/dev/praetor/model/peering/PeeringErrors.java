package dev.praetor.model.peering;

import dev.praetor.base.text.Excerpt;

/** The peering errors that determine an HTTP or gRPC status. The messages are Consul's. */
public final class PeeringErrors {

    public static final String DISABLED = "peering must be enabled to use this endpoint";
    public static final String BAD_ESTABLISHMENT_SECRET = "invalid peering establishment secret";
    public static final String BAD_STREAM_SECRET = "invalid peering stream secret";
    public static final String NEW_TOKEN_NEEDED = "a new peering token must be generated: ";
    public static final String UNREACHABLE = "failed to exchange peering secret through address ";

    /** Follows the address. */
    public static final String INVALID_ADDRESS = " is not a valid peering server address";

    /** Follows the name. */
    public static final String INVALID_NAME =
            " is not a valid peer name: a valid peering name must consist of lower case"
                    + " alphanumeric characters or '-', and must start and end with an alphanumeric character";

    /** Keeps RPC from truncating the errors that are recognized by their ending. */
    private static final int MAX_INPUT_LENGTH = 1024;

    private PeeringErrors() {}

    public static String invalidAddress(String address) {
        return Excerpt.of(address, MAX_INPUT_LENGTH) + INVALID_ADDRESS;
    }

    public static String invalidName(String name) {
        return Excerpt.of(name, MAX_INPUT_LENGTH) + INVALID_NAME;
    }
}
