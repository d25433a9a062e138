package dev.praetor.model.error;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Why a server rejected a request that another server may be able to serve. Unlike an {@link ErrorCode}, it applies to one
 * hop only: an error that the server has passed on from its leader would be the same through every server.
 */
public enum Obstacle {
    /** The server is at a rate limit or a memory limit. */
    BUSY,
    /** The server does not know the datacenter. Usually no server does, because the name is misspelled. */
    UNKNOWN_DATACENTER,
    /** The server cannot reach its leader, the request's datacenter, or the primary datacenter that has the token. */
    CUT_OFF;

    private static final Pattern LIMITED =
            Pattern.compile("rate limit exceeded, try again later or against a different server");

    /** A full worker queue may reject the encoding of a response. */
    private static final Pattern QUEUE_FULL = Pattern.compile("RPC rate limit exceeded$");

    private static final Pattern NO_PATH = Pattern.compile("No path to datacenter$");

    private static final Pattern NOT_FORWARDED = Pattern.compile(String.join(
            "|",
            "rpc error getting client: ",
            "Remote DC has no server currently reachable$",
            "Raft leader not found in server lookup mapping$",
            "Permission denied: token with AccessorID 'primary-dc-down' "));

    /** Omits timeouts, since an expensive request would time out on every server. */
    private static final Pattern NO_RESPONSE = Pattern.compile(ErrorMessages.FORWARDED
            + "(?:EOF$|stream closed$|[cC]onnection reset|no server of datacenter \\S+ responds$)");

    /**
     * Returns the obstacle in a server's error message, or {@code null} if the request must not move.
     *
     * @param repeatable whether the request may move even if it has been executed
     */
    public static @Nullable Obstacle parse(String message, boolean repeatable) {
        if (ErrorMessages.startsWithInput(message)) {
            return null;
        }
        if (starts(message, LIMITED) || (repeatable && starts(message, QUEUE_FULL))) {
            return BUSY;
        }
        if (starts(message, NO_PATH)) {
            return UNKNOWN_DATACENTER;
        }
        return starts(message, NOT_FORWARDED) || (repeatable && starts(message, NO_RESPONSE)) ? CUT_OFF : null;
    }

    private static boolean starts(String message, Pattern pattern) {
        return pattern.matcher(message).lookingAt();
    }
}
