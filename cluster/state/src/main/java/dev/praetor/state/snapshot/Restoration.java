package dev.praetor.state.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Staging;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.kv.RestoredKeys;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.snapshot.format.StateException;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import java.util.Arrays;
import java.util.Map;

/**
 * Applies the steps of a restore in progress. The restored data stays invisible until the last step. Owned by the apply
 * thread.
 */
public final class Restoration {

    private final Schema schema;
    private final String id;
    private final Transaction tables;
    private final RecordReader records;
    private long next;
    private Bytes partialRecord;

    private Restoration(
            Schema schema, String id, Transaction tables, RecordReader records, long next, Bytes partialRecord) {
        this.schema = schema;
        this.id = id;
        this.tables = tables;
        this.records = records;
        this.next = next;
        this.partialRecord = partialRecord;
    }

    /**
     * Starts a restore.
     *
     * @throws CommandRejectedException if the header is invalid
     */
    public static Restoration begin(Schema schema, RestoreRequest request) {
        Transaction tables = new Transaction(schema.emptyState().tables());
        RecordReader records = reader(schema, tables, 0);
        try {
            records.readHeader(bytes(request).array());
        } catch (StateException | MsgpackException cause) {
            throw rejection(cause);
        }
        return new Restoration(schema, request.id(), tables, records, 1, Bytes.EMPTY);
    }

    /** Resumes a restore that was saved in a Raft snapshot. */
    public static Restoration resume(Schema schema, Staging staging) {
        Transaction tables = new Transaction(staging.tables());
        return new Restoration(
                schema, staging.id(), tables, reader(schema, tables, staging.index()), staging.next(), staging.part());
    }

    /** Records of later tables are kept verbatim, as on servers that lack those tables. */
    private static RecordReader reader(Schema schema, Transaction tables, @Unsigned long index) {
        return new RecordReader(schema.baseline(), tables, index);
    }

    /** Returns the data restored so far. */
    public Staging staging() {
        return new Staging(id, next, records.index(), partialRecord, tables.freeze());
    }

    public String id() {
        return id;
    }

    /**
     * Applies a step that carries records.
     *
     * @param current the state that is being replaced, whose unchanged rows are reused
     * @throws CommandRejectedException if it is out of sequence or corrupt, after which the restore cannot continue
     */
    public void applyStep(RestoreRequest request, StateReader current) {
        requireNext(request);
        next++;
        Bytes data = concat(partialRecord, bytes(request));
        if (request.op().equals(RestoreRequest.PART)) {
            if (data.length() > StateStream.MAX_RECORD_LENGTH) {
                throw new CommandRejectedException("restore failed: a record is too long");
            }
            partialRecord = data;
            return;
        }
        partialRecord = Bytes.EMPTY;
        try {
            records.readRecords(data.array());
        } catch (StateException | MsgpackException cause) {
            throw rejection(cause);
        }
        tables.takeChanges().forEach(change -> share(change, current));
    }

    private <R> void share(Change<R> change, StateReader current) {
        if (change.row() instanceof DirEntry entry) {
            RestoredKeys.shareValue(tables, entry, current);
        }
        tables.table(change.table()).share(change.row(), current.table(change.table()));
    }

    /**
     * Completes the restore.
     *
     * @param current the state that is being replaced; only the features that it has stored get their records
     * @return the restored state, with the highest index found in it
     * @throws CommandRejectedException if a step is missing or a record is corrupt
     */
    public StateSnapshot finish(RestoreRequest request, StateReader current) {
        requireNext(request);
        if (!partialRecord.isEmpty()) {
            throw new CommandRejectedException("restore failed: a record is not complete");
        }
        @Unsigned long highest = records.index();
        tables.begin(highest);
        Map<Table<?>, Long> lastChanges = RestoredIndexes.load(schema.baseline(), tables, highest);
        for (Feature feature : schema.loadedFeatures()) {
            if (UsedFeatures.contains(current, feature)) {
                KeptRecordMigration.migrate(schema, feature, tables);
            }
        }
        for (Table<?> table : schema.tables()) {
            @Unsigned long fallback = tables.table(table).rows().size() == 0 ? 0 : highest;
            tables.table(table).lastChange(lastChanges.getOrDefault(table, fallback));
        }
        return StateSnapshot.of(highest, 0, 0, tables.freeze());
    }

    private void requireNext(RestoreRequest request) {
        if (request.sequence() != next) {
            throw new CommandRejectedException("restore failed: received step "
                    + Long.toUnsignedString(request.sequence()) + ", expected step " + next);
        }
    }

    private static CommandRejectedException rejection(Exception cause) {
        return new CommandRejectedException("restore failed: " + cause.getMessage());
    }

    private static Bytes bytes(RestoreRequest request) {
        Bytes data = request.data();
        return data == null ? Bytes.EMPTY : data;
    }

    private static Bytes concat(Bytes first, Bytes second) {
        if (first.isEmpty()) {
            return second;
        }
        byte[] both = Arrays.copyOf(first.array(), first.length() + second.length());
        System.arraycopy(second.array(), 0, both, first.length(), second.length());
        return Bytes.wrap(both);
    }
}
