package dev.praetor.state.snapshot;

import dev.praetor.model.config.ConfigEntrySnapshotFormat;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.intention.LegacyIntentions;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataEntryCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@linkplain LegacyIntentions legacy intentions} that still need to be converted, in a state or in the records
 * of a restore. A restore stores them as kept records, which no query reads.
 *
 * <p>An instance watches the records of one restore, and then supplies further records with the converted entries. The
 * restored state thus never lacks a deny, and the servers apply only records that every release knows. Not thread-safe.
 */
public final class KeptIntentions {
    /** Marks the conversion as complete. */
    public static final SystemMetadataEntry MARKER =
            new SystemMetadataEntry(LegacyIntentions.FORMAT_KEY, LegacyIntentions.CONVERTED, new RaftIndex(1, 1));

    private final List<Intention> legacy = new ArrayList<>();

    /** The encoded {@code service-intentions} records, by lowercase name. */
    private final Map<String, byte[]> entries = new HashMap<>();

    private boolean converted;

    KeptIntentions() {}

    /** Returns whether a state has legacy intentions that apply. */
    public static boolean arePending(StateReader state) {
        return state.table(KeptTables.KEPT).rows().hasPrefix(KeptTables.prefix(RecordType.INTENTION.number()))
                && !isMarker(SystemMetadata.get(state, LegacyIntentions.FORMAT_KEY));
    }

    /** Returns the entries that must be written to convert a state's legacy intentions. */
    public static List<ConfigEntry> missingEntries(StateReader state) {
        List<Intention> intentions = KeptTables.ofType(state, RecordType.INTENTION.number()).stream()
                .map(KeptIntentions::decode)
                .filter(Objects::nonNull)
                .toList();
        return LegacyIntentions.convert(
                intentions, name -> FindEntries.get(state, ServiceIntentionsConfigEntry.KIND, name));
    }

    /** Returns the intention in a kept record, or null if it is malformed. A restore validates only the ID. */
    public static @Nullable Intention decode(KeptRecord record) {
        try {
            return MsgpackReader.decode(record.value().array(), IntentionCodec.INSTANCE);
        } catch (MsgpackException malformed) {
            return null;
        }
    }

    private static boolean isMarker(@Nullable SystemMetadataEntry entry) {
        return entry != null
                && entry.key().equals(MARKER.key())
                && entry.value().equals(MARKER.value());
    }

    /** Notes a record, which starts with its type. */
    void observe(byte[] record) {
        try {
            if (record[0] == RecordType.INTENTION.number()) {
                legacy.add(IntentionCodec.INSTANCE.readMsgpack(value(record)));
            } else if (record[0] == RecordType.SYSTEM_METADATA.number()) {
                converted |= isMarker(SystemMetadataEntryCodec.INSTANCE.readMsgpack(value(record)));
            } else if (record[0] == RecordType.CONFIG_ENTRY.number()
                    && ConfigEntrySnapshotFormat.read(value(record)) instanceof ServiceIntentionsConfigEntry entry) {
                entries.put(Names.lower(entry.name()), record);
            }
        } catch (MsgpackException malformed) {
            // The restore itself decides whether to reject the record.
        }
    }

    /** Returns the records to add after the last one. A later record replaces an earlier one with the same key. */
    List<byte[]> additions() {
        List<byte[]> records = new ArrayList<>();
        if (converted || legacy.stream().allMatch(each -> each.destinationName().isEmpty())) {
            return records;
        }
        for (ConfigEntry entry : LegacyIntentions.convert(legacy, this::entry)) {
            records.add(encode(RecordType.CONFIG_ENTRY, out -> ConfigEntrySnapshotFormat.write(entry, out)));
        }
        records.add(encode(RecordType.SYSTEM_METADATA, out -> out.value(MARKER, SystemMetadataEntryCodec.INSTANCE)));
        return records;
    }

    private @Nullable ConfigEntry entry(String name) {
        byte[] record = entries.get(Names.lower(name));
        return record == null ? null : ConfigEntrySnapshotFormat.read(value(record));
    }

    private static MsgpackReader value(byte[] record) {
        return new MsgpackReader(record, 1, record.length);
    }

    private static byte[] encode(RecordType type, Consumer<MsgpackWriter> value) {
        MsgpackWriter out = new MsgpackWriter();
        out.rawByte(type.number());
        value.accept(out);
        return out.toByteArray();
    }
}
