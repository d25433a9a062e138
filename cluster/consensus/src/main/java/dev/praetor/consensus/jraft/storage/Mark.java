package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import dev.praetor.consensus.jraft.rpc.Peers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Facts about a member's log that are stored outside it, to detect that part of it is gone. The encoding is seven
 * 64-bit integers, the length and text of the comma-separated voters, and a CRC-32C, all big-endian. The integers are
 * the three positions, except for the fifth, which is unused.
 *
 * @param reached an entry that was synced; the log or the snapshot must reach at least this far
 * @param committed an entry that is known to be committed
 * @param votersSince the entry that set the latest voters, or a later one
 * @param voters the node IDs of the latest voters
 */
public record Mark(Position reached, Position committed, Position votersSince, List<String> voters) {
    public static final Mark EMPTY = new Mark(Position.NONE, Position.NONE, Position.NONE, List.of());

    private static final int HEADER = 7 * Long.BYTES + Integer.BYTES;

    byte[] encode() {
        byte[] ids = String.join(",", voters).getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(HEADER + ids.length + Integer.BYTES)
                .putLong(reached.index())
                .putLong(reached.term())
                .putLong(committed.index())
                .putLong(committed.term())
                .putLong(0)
                .putLong(votersSince.index())
                .putLong(votersSince.term())
                .putInt(ids.length)
                .put(ids);
        return out.putInt(checksum(out.array(), out.position())).array();
    }

    /** Returns null if the bytes are damaged. Ignores trailing bytes, which a longer mark leaves behind. */
    static @Nullable Mark decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int length = bytes.length < HEADER ? -1 : in.getInt(HEADER - Integer.BYTES);
        if (length < 0
                || length > bytes.length - HEADER - Integer.BYTES
                || in.getInt(HEADER + length) != checksum(bytes, HEADER + length)) {
            return null;
        }
        String ids = new String(bytes, HEADER, length, StandardCharsets.UTF_8);
        Position reached = new Position(in.getLong(), in.getLong());
        Position committed = new Position(in.getLong(), in.getLong());
        in.position(in.position() + Long.BYTES);
        return new Mark(
                reached,
                committed,
                new Position(in.getLong(), in.getLong()),
                ids.isEmpty() ? List.of() : List.of(ids.split(",", -1)));
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }

    static List<String> votersOf(LogEntry configuration) {
        return configuration.getPeers().stream().map(Peers::memberId).toList();
    }

    public static List<String> votersOf(SnapshotMeta snapshot) {
        return snapshot.getPeersList().stream()
                .map(PeerId::parsePeer)
                .filter(Objects::nonNull)
                .map(Peers::memberId)
                .toList();
    }
}
