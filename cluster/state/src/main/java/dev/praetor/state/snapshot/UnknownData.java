package dev.praetor.state.snapshot;

import dev.praetor.model.config.ConfigEntryRequestCodec;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.snapshot.SkippedData;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.snapshot.format.StateException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the data in a snapshot's state that Praetor does not know, which a newer Consul may have written: record types,
 * config entry kinds and non-empty fields. Decoding drops such fields silently, and a dropped field can reverse a route
 * or an intention.
 *
 * <p>Malformed records and those of Consul Enterprise are left to the restore, which always rejects them. An instance
 * reads one state. Not thread-safe.
 */
public final class UnknownData {

    /** The names come from the snapshot, so their number and length are limited. */
    private static final int MAX_NAMES = 50;

    private static final int MAX_NAME_LENGTH = 200;

    private enum Policy {
        REJECT_ALL,
        REJECT_IMPORTANT,
        SKIP
    }

    private final Policy policy;
    private final Map<String, Long> skipped = new TreeMap<>();
    private final Map<String, Long> rejected = new TreeMap<>();
    private int firstUnknownType = -1;

    private UnknownData(Policy policy) {
        this.policy = policy;
    }

    /** For a takeover, which must lose nothing. */
    public static UnknownData rejectAll() {
        return new UnknownData(Policy.REJECT_ALL);
    }

    /**
     * For a restore. It drops unknown fields outside config entries, as Consul does, because snapshots of old releases
     * have some. The rules of legacy tokens are an exception.
     *
     * @param skip whether to drop all other unknown data too, instead of rejecting it
     */
    public static UnknownData forRestore(boolean skip) {
        return new UnknownData(skip ? Policy.SKIP : Policy.REJECT_IMPORTANT);
    }

    /**
     * Returns the state without the records of unknown types and kinds. If any data is rejected, the stream throws a
     * {@link StateException} that names all of it, in place of its end.
     */
    public InputStream filter(InputStream state) {
        return new Filtered(StateStream.withUnknownTypes(state));
    }

    /** Returns the data that was dropped so far, ordered by name. */
    public List<SkippedData> skipped() {
        return list(skipped);
    }

    /** Lists data for a message. */
    public static String describe(List<SkippedData> data) {
        return data.stream().map(SkippedData::describe).collect(Collectors.joining(", "));
    }

    private static List<SkippedData> list(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .map(count -> new SkippedData(count.getKey(), count.getValue()))
                .toList();
    }

    /** Counts a record's unknown data, and returns whether to pass the record on. */
    private boolean inspect(byte[] record) throws StateException {
        int number = record[0] & 0xff;
        if (RecordType.isUnknown(number)) {
            firstUnknownType = firstUnknownType < 0 ? number : firstUnknownType;
            count("record type " + number, policy != Policy.SKIP);
            return false;
        }
        RecordType type = RecordType.of(number);
        try {
            if (type == RecordType.CONFIG_ENTRY) {
                return inspectEntry(record);
            }
            RecordFields.findUnknown(type, record, path -> countField(path, type.displayName(), rejects(type, path)));
        } catch (MsgpackException malformed) {
            return true;
        }
        return true;
    }

    /** A legacy token of Consul 1.10 or older holds its own rules, which may deny what the default policy allows. */
    private boolean rejects(RecordType type, String path) {
        boolean legacyRules = type == RecordType.ACL_TOKEN && path.equals("Rules");
        return policy == Policy.REJECT_ALL || (legacyRules && policy != Policy.SKIP);
    }

    private boolean inspectEntry(byte[] record) {
        String kind = new MsgpackReader(record, 1, record.length).nested().string();
        if (EntryKind.of(kind) == null) {
            count("config entry kind " + kind, policy != Policy.SKIP);
            return false;
        }
        new MsgpackReader(record, 1, record.length)
                .reportingUnknownFields(
                        path -> countField(path.replaceFirst("^Entry\\.", ""), kind, policy != Policy.SKIP))
                .nullable(ConfigEntryRequestCodec.INSTANCE);
        return true;
    }

    private void countField(String path, String owner, boolean reject) {
        count("field " + path + " of " + owner, reject);
    }

    private void count(String name, boolean reject) {
        Map<String, Long> counts = reject ? rejected : skipped;
        String printable =
                name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)).replaceAll("[^ -~]", "?");
        counts.merge(
                counts.size() < MAX_NAMES || counts.containsKey(printable) ? printable : "other data", 1L, Long::sum);
    }

    private void requireNothingRejected() throws StateException {
        if (rejected.isEmpty()) {
            return;
        }
        String found = "the snapshot has data that Praetor does not know: " + describe(list(rejected));
        if (policy == Policy.REJECT_ALL) {
            throw new StateException(found + ". Remove it from Consul, or use a newer release of Praetor");
        }
        throw new StateException((firstUnknownType < 0 ? "" : RecordType.unrecognized(firstUnknownType) + "; ") + found
                + ". To drop it, restore with -skip-unknown");
    }

    private final class Filtered extends InputStream {
        private final StateStream source;
        private byte @Nullable [] current;
        private int offset;

        Filtered(StateStream source) {
            this.source = source;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int from, int length) throws IOException {
            byte[] data = current == null ? source.header() : current;
            while (offset == data.length) {
                byte[] record = source.next();
                if (record == null) {
                    requireNothingRejected();
                    return -1;
                }
                if (inspect(record)) {
                    data = record;
                    offset = 0;
                }
            }
            current = data;
            int count = Math.min(length, data.length - offset);
            System.arraycopy(data, offset, target, from, count);
            offset += count;
            return count;
        }
    }
}
