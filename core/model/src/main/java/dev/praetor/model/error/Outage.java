package dev.praetor.model.error;

import java.io.IOException;
import java.util.regex.Pattern;

/** Tells a call that found no working server from one that a server has judged and rejected. Pure. */
public final class Outage {

    /** Errors without a code of their own. As in {@link Obstacle}, they must start the message. */
    private static final Pattern UNAVAILABLE = Pattern.compile("(?:" + ErrorMessages.FORWARDED + ")*+(?:"
            + String.join(
                    "|",
                    "No known Consul servers",
                    "rpc error getting client: ",
                    "Raft leader not found",
                    "(?:(?:raft )?apply failed: )?node is not the leader",
                    "no server of datacenter ",
                    "the request may have been applied: ",
                    "EOF$",
                    "stream closed",
                    "session shutdown",
                    "[cC]onnection ",
                    "[bB]roken pipe",
                    "i/o ",
                    "timed out")
            + ")");

    private static final Pattern NO_SERVER = Pattern.compile("(?:" + ErrorMessages.FORWARDED
            + ")*+(?:No known Consul servers|Permission denied: token with AccessorID 'primary-dc-down' )");

    private Outage() {}

    /** Returns whether an agent's error says that it had no server for a request or its token. Nothing was written. */
    public static boolean foundNoServer(String message) {
        return NO_SERVER.matcher(message).lookingAt();
    }

    /** Returns whether the same call could succeed as soon as the servers respond again. */
    public static boolean caused(Throwable failure) {
        return switch (ErrorCode.of(failure)) {
            case NO_LEADER, OUTCOME_UNKNOWN, TICKET_EXPIRED, RATE_LIMITED, LEADER_RATE_LIMITED, TOKEN_UNVERIFIED ->
                true;
            case OTHER -> failure instanceof IOException || isUnavailable(String.valueOf(failure.getMessage()));
            default -> false;
        };
    }

    private static boolean isUnavailable(String message) {
        return UNAVAILABLE.matcher(message).lookingAt();
    }
}
