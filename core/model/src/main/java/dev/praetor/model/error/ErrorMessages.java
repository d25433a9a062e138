package dev.praetor.model.error;

import dev.praetor.model.peering.PeeringErrors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The prefixes that agents add to an error message as they pass it on. None of them contains user input. */
public final class ErrorMessages {

    /** Added once for each hop. */
    public static final String FORWARDED = "rpc error making call: ";

    public static final String OUTCOME_UNKNOWN = "The write may or may not have been applied: ";

    public static final String TICKET_EXPIRED = "The write's ticket has expired";

    public static final String RECORDED_REJECTION = "The write was rejected: ";

    /** Consul's agents must read this as a rejection, or their down policy could revive a deleted token. */
    public static final String TOKEN_UNVERIFIED =
            "ACL not found locally, and the leader cannot verify the token; try again";

    private static final Pattern PREFIX = Pattern.compile(String.join(
            "|",
            FORWARDED,
            "rpc error: code = \\w+ desc = ",
            "\\d+ errors? occurred:\n\t\\* (?=" + PeeringErrors.UNREACHABLE + ")",
            "(?:raft )?apply failed: ",
            "Failed to apply [a-z ]{1,40} request: ",
            "ACL system must be bootstrapped before making any requests that require authorization: ",
            "Error communicating with the ACL Datacenter: ",
            "failed to fetch roots: ",
            "failed to get CA roots from primary DC: ",
            "the primary datacenter did not sign the intermediate certificate: "));

    private ErrorMessages() {}

    /** Returns a failure's message as the server that rejected the request wrote it. */
    public static String original(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        int start = 0;
        while (message.startsWith(FORWARDED, start)) {
            start += FORWARDED.length();
        }
        return message.substring(start);
    }

    /** Returns whether a message keeps its code behind this prefix. */
    public static boolean keepsCode(String prefix) {
        return withoutPrefixes(prefix).isEmpty();
    }

    /** Returns whether a received message is {@code No cluster leader} without an explanation. */
    public static boolean isPlainNoLeader(String message) {
        return withoutPrefixes(message).equals("No cluster leader");
    }

    static String withoutPrefixes(String message) {
        Matcher prefix = PREFIX.matcher(message);
        int start = 0;
        while (prefix.region(start, message.length()).lookingAt()) {
            start = prefix.end();
        }
        return message.substring(start);
    }

    /** Recognizes the two messages of Consul that start with unquoted input, and so could imitate any other. */
    public static boolean startsWithInput(String message) {
        return message.endsWith(PeeringErrors.INVALID_ADDRESS) || message.endsWith(PeeringErrors.INVALID_NAME);
    }
}
