package dev.praetor.state.snapshot;

import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.tree.Cursor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * Computes a salted hash of each table's rows, in the encoding of {@link InternalSnapshot}. It works in steps,
 * and releases each table once it is hashed. Not thread-safe.
 *
 * <p>The rows go through two CRCs, and only their results through SHA-256, which is several times slower than encoding
 * the rows on processors without SHA instructions. The check looks for accidents, so it needs no resistance to forgery.
 * One CRC would not do, because it cannot tell apart two values of equal length that each end with that same CRC.
 *
 * <p>The hashes omit the index of the last command and of each table's last change. Those can depend on the release
 * that applied an entry, and the next write overwrites them. A restore in progress counts only once it is committed.
 */
public final class StateHasher {
    /** The name under which the index offset and floor are hashed. */
    public static final String INDEXES = "index-offset";

    private final String salt;
    private final MessageDigest digest;
    private final Checksum[] checksums = {new CRC32C(), new CRC32()};
    private final MsgpackWriter row = new MsgpackWriter();
    private final Deque<Scan<?>> remaining = new ArrayDeque<>();
    private final Map<String, String> hashes = new TreeMap<>();

    private record Scan<R>(Table<R> table, Cursor<R> cursor) {
        static <R> Scan<R> of(TableVersion<R> version) {
            return new Scan<>(version.table(), version.rows().prefix(new byte[0]));
        }

        boolean writeNext(MsgpackWriter out) {
            if (!cursor.next()) {
                return false;
            }
            table.codec().writeCompared(cursor.value(), out);
            return true;
        }
    }

    public StateHasher(StateSnapshot state, String salt) {
        this.salt = salt;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException cause) {
            throw new IllegalStateException("every JDK has SHA-256", cause);
        }
        state.tables().forEach(table -> remaining.add(Scan.of(table)));
        digest.update(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(state.offset())
                .putLong(state.floor())
                .array());
        finish(INDEXES);
    }

    /** Hashes a whole state at once. */
    public static Map<String, String> hash(StateSnapshot state, String salt) {
        return Objects.requireNonNull(new StateHasher(state, salt).step(Long.MAX_VALUE));
    }

    /**
     * Hashes rows until their encodings add up to {@code bytes}.
     *
     * @return the hashes by table name, or null if rows remain
     */
    public @Nullable Map<String, String> step(long bytes) {
        long hashed = 0;
        while (!remaining.isEmpty() && hashed < bytes) {
            if (remaining.getFirst().writeNext(row)) {
                hashed += row.length();
                row.drainTo(checksums);
            } else {
                finish(remaining.removeFirst().table().name());
            }
        }
        return remaining.isEmpty() ? Collections.unmodifiableMap(hashes) : null;
    }

    /** Includes the name, because equal hashes would show which tables are empty. */
    private void finish(String name) {
        for (Checksum checksum : checksums) {
            digest.update(
                    ByteBuffer.allocate(Long.BYTES).putLong(checksum.getValue()).array());
            checksum.reset();
        }
        hashes.put(name, HexFormat.of().formatHex(digest.digest((name + salt).getBytes(StandardCharsets.UTF_8))));
    }
}
