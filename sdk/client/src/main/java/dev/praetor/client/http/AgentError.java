package dev.praetor.client.http;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The agent errors that the client handles differently. Messages quote keys, names and filters, so only their start is
 * matched, after the fixed prefixes that agents add.
 */
enum AgentError {
    /** The request had no effect. */
    NO_LEADER("No cluster leader($|: )"),
    /** The request had no effect. */
    NO_SERVERS("(?i)no known \\w+ servers"),
    NO_PATH_TO_DATACENTER("No path to datacenter$"),
    ACL_NOT_FOUND("((Requested )?token (does not exist|has expired|not found in namespace [\\w-]+): )?ACL not found(?!"
            + " locally)"),
    /** No server could resolve the token, so the agent applied its ACL down policy. The request had no effect. */
    ACL_UNAVAILABLE("Permission denied: token with AccessorID 'primary-dc-down' "),
    /** A transaction's condition does not hold, or its lock is taken. */
    CONFLICT(
            "(?s)failed to (set|delete) key \".*\", index is stale$",
            "failed (index|session) check for key \"",
            "failed to check (index|session), key \".*\" doesn't exist$",
            "failed to lock key \".*\"(, lock is already held| due to lock delay)$"),
    INVALID_SESSION("invalid session \""),
    PERMISSION_DENIED("Permission denied"),
    INVALID_FILTER("(?i)(failed to|could not) create boolean expression", "Selector ", "error finding value"),
    /** The servers were unreachable, busy or changing leaders. */
    UNAVAILABLE(
            "(?i)rpc error getting client: ",
            "remote DC has no server",
            "raft ",
            "leader(ship)? ",
            "(node )?is not (the )?leader",
            "the leader's ",
            "not ready ",
            "ACL not found locally",
            "the primary datacenter has not ",
            "please resubmit ",
            "(RPC )?rate limit ",
            "timed? ?out",
            "(i/o|context|keepalive) (deadline|timeout)",
            "(unexpected )?EOF",
            "(read|write|dial)( tcp|:) ",
            "\\w+(\\(\\.\\.\\))? failed( with error\\(-\\d+\\))?: (connection|broken pipe)",
            "connection ",
            "broken pipe",
            "stream closed",
            "peer is not reading",
            "too many calls waiting",
            "((session|node|server|rpc pool|rpc:) )?(is )?shut(ting)? ?down"),
    OTHER;

    private static final Pattern PREFIX = Pattern.compile(String.join(
            "|",
            "rpc error making call: ",
            "rpc error: code = \\w+ desc = ",
            "(raft )?apply failed: ",
            "Failed to apply [a-z ]{1,40} request: ",
            "msgpack (de|en)code error( \\[pos \\d+])?: ",
            "could not retrieve initial service_defaults config for service \"[^\"]*\": ",
            "Error communicating with the ACL Datacenter: ",
            "ACL system must be bootstrapped before making any requests that require authorization: "));

    private final Pattern start;

    AgentError(String... starts) {
        this.start = Pattern.compile(String.join("|", starts));
    }

    static AgentError parse(String message) {
        Matcher prefix = PREFIX.matcher(message);
        int offset = 0;
        while (prefix.region(offset, message.length()).lookingAt()) {
            offset = prefix.end();
        }
        String bare = message.substring(offset);
        return Stream.of(values())
                .filter(error -> error.start.matcher(bare).lookingAt())
                .findFirst()
                .orElse(OTHER);
    }
}
