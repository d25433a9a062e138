package dev.praetor.server.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.snapshot.RaftServer;
import dev.praetor.model.snapshot.RaftServers;
import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.snapshot.archive.ArchiveWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** Converts a server's state to a snapshot in Consul's format. */
public final class StateArchive {

    private static final long VERSION = 1;

    private StateArchive() {}

    /** Serializes the state once to measure its size, which precedes it in the archive. Blocks. */
    public static SavedSnapshot.Archive of(StateSnapshot state, Consensus consensus, Clock clock) throws IOException {
        return of(state, consensus.stats().term(), consensus.members(), clock);
    }

    /** Like {@link #of(StateSnapshot, Consensus, Clock)}, without a running server. A restore ignores the members. */
    public static SavedSnapshot.Archive of(StateSnapshot state, long term, List<Member> members, Clock clock)
            throws IOException {
        long size = ArchiveWriter.size(out -> StateStreamWriter.write(state, out));
        return out -> ArchiveWriter.write(
                describe(state, size, term, members, clock),
                target -> StateStreamWriter.write(state, target),
                Instant.ofEpochMilli(clock.wallMillis()),
                out);
    }

    private static SnapshotMeta describe(StateSnapshot state, long size, long term, List<Member> members, Clock clock) {
        long index = StateStreamWriter.index(state);
        MsgpackWriter peers = new MsgpackWriter();
        peers.list(members.stream().map(Member::address).toList(), Codecs.STRING);
        List<RaftServer> servers = members.stream()
                .map(member -> new RaftServer(member.voter() ? 0 : 1, member.id(), member.address()))
                .toList();
        return new SnapshotMeta(
                VERSION,
                term + "-" + index + "-" + clock.wallMillis(),
                index,
                term,
                Bytes.wrap(peers.toByteArray()),
                new RaftServers(servers),
                1,
                size);
    }
}
