package dev.praetor.server.autopilot;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.RaftStats;
import java.time.Duration;

/**
 * The progress of a server's Raft log.
 *
 * @param lastContact time since it last heard from the leader; negative if it never has
 * @param lastTerm the term of its last entry
 * @param lastIndex the index of its last entry
 */
public record ServerStats(Duration lastContact, long lastTerm, long lastIndex) {

    private static final Duration NEVER_CONTACT = Duration.ofNanos(-1);

    /** The stats of a server that has not responded yet. */
    static final ServerStats UNKNOWN = new ServerStats(NEVER_CONTACT, 0, 0);

    private static final String NEVER = "never";

    /**
     * Returns this server's stats. With a stalled disk or damaged files, it reports no contact with a leader, which the
     * autopilot of every release takes as unhealthy.
     */
    public static ServerStats of(Consensus consensus) {
        RaftStats stats = consensus.stats();
        if (consensus.disk().isStalled() || !consensus.storage().isIntact()) {
            return new ServerStats(NEVER_CONTACT, stats.lastLogTerm(), stats.lastLogIndex());
        }
        boolean leading = consensus.leadership().leading();
        Duration contact = Duration.ofMillis(Math.max(0, stats.lastContactMillis()));
        return new ServerStats(
                leading ? Duration.ZERO : stats.lastContactMillis() < 0 ? NEVER_CONTACT : contact,
                stats.lastLogTerm(),
                stats.lastLogIndex());
    }

    /** Converts the stats reported by another server. */
    static ServerStats of(dev.praetor.model.operator.RaftStats reported) {
        return new ServerStats(parseLastContact(reported.lastContact()), reported.lastTerm(), reported.lastIndex());
    }

    private static Duration parseLastContact(String text) {
        if (text.equals(NEVER)) {
            return NEVER_CONTACT;
        }
        try {
            return GoDuration.parse(text);
        } catch (GoParseException malformed) {
            return NEVER_CONTACT;
        }
    }

    /** Converts to the wire format. */
    public dev.praetor.model.operator.RaftStats toWire() {
        String contact = lastContact.isNegative() ? NEVER : GoDuration.format(lastContact);
        return new dev.praetor.model.operator.RaftStats(contact.equals("0s") ? "0" : contact, lastTerm, lastIndex);
    }
}
