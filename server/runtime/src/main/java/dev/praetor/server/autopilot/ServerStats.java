package dev.praetor.server.autopilot;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.operator.RaftStats;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.model.recovery.VoterState;
import java.time.Duration;

/**
 * The progress of a server's Raft log.
 *
 * @param lastContact time since it last heard from the leader; negative if it never has
 * @param lastTerm the term of its last entry
 * @param lastIndex the index of its last entry, or of the last applied one while it catches up after a start
 * @param slow whether its disk is too slow for an election
 */
public record ServerStats(Duration lastContact, long lastTerm, long lastIndex, boolean slow) {

    private static final Duration NEVER_CONTACT = Duration.ofNanos(-1);

    /** The stats of a server that has not responded yet. */
    static final ServerStats UNKNOWN = new ServerStats(NEVER_CONTACT, 0, 0, false);

    /**
     * Returns this server's stats. If it stores no entries, or leads and cannot commit, it reports no contact with a
     * leader, which the autopilot of every release takes as unhealthy.
     *
     * <p>A follower that has just started holds the log long before it has applied it. As the leader, it would serve
     * nothing until then. So it reports only what it has applied, and a rolling restart waits for it.
     */
    public static ServerStats of(Consensus consensus) {
        return of(
                consensus.stats(),
                consensus.storageReport(),
                consensus.leadership().leading(),
                consensus.hasCaughtUp());
    }

    static ServerStats of(
            dev.praetor.consensus.RaftStats stats, StorageReport storage, boolean leading, boolean caughtUp) {
        VoterState state = VoterState.of(storage);
        if (!state.storesEntries() || storage.commitStuck()) {
            return new ServerStats(NEVER_CONTACT, stats.lastLogTerm(), stats.lastLogIndex(), false);
        }
        Duration contact = Duration.ofMillis(Math.max(0, stats.lastContactMillis()));
        return new ServerStats(
                leading ? Duration.ZERO : stats.lastContactMillis() < 0 ? NEVER_CONTACT : contact,
                stats.lastLogTerm(),
                leading || caughtUp ? stats.lastLogIndex() : stats.appliedIndex(),
                state == VoterState.SLOW);
    }

    /** Converts the stats reported by another server. */
    static ServerStats of(RaftStats reported) {
        return new ServerStats(
                parseLastContact(reported.lastContact()), reported.lastTerm(), reported.lastIndex(), reported.isSlow());
    }

    private static Duration parseLastContact(String text) {
        if (text.equals(RaftStats.NEVER)) {
            return NEVER_CONTACT;
        }
        try {
            return GoDuration.parse(text);
        } catch (GoParseException malformed) {
            return NEVER_CONTACT;
        }
    }

    /** Converts to the wire format. */
    public RaftStats toWire() {
        String contact = lastContact.isNegative() ? RaftStats.NEVER : GoDuration.format(lastContact);
        return new RaftStats(contact.equals("0s") ? "0" : contact, lastTerm, lastIndex, slow ? RaftStats.SLOW : "");
    }
}
