package dev.praetor.state.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.catalog.HealthCheckCodec;
import dev.praetor.model.catalog.NodeCodec;
import dev.praetor.model.catalog.NodeServiceCodec;
import dev.praetor.model.config.AnyEntryCodec;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.kv.KeyStore;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.lifecycle.ServiceStore;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.function.LongConsumer;

/** Builds a past state by undoing changes on a private copy of the current one. */
public final class Rewind {

    private Rewind() {}

    /** Returns a record without the parts that undoing it does not need: the new version, and any author but a TTL. */
    public static HistoryRecord essentials(HistoryRecord record) {
        return new HistoryRecord(
                record.index(),
                record.millis(),
                record.kind(),
                record.name(),
                record.node(),
                record.id(),
                record.op(),
                record.author().cause().equals(Author.TTL.cause()) ? Author.TTL : Author.UNKNOWN,
                record.before(),
                null);
    }

    /**
     * Returns the state in which the given objects are as they were at an index. All other rows are current.
     *
     * @param firstChanges for each object, its first record after the index. A key whose value was erased comes back
     *     without a value
     * @param hiddenKeys key prefixes to remove, because their past is unknown
     * @param meter receives an estimate of each row's size, in bytes, before the row is built; throws to stop
     */
    public static StateSnapshot to(
            @Unsigned long index,
            StateSnapshot current,
            Collection<HistoryRecord> firstChanges,
            List<Bytes> hiddenKeys,
            LongConsumer meter) {
        Transaction transaction = new Transaction(current.tables());
        transaction.begin(index);
        // Remove before adding. A renamed service is two objects in the history but one row in the table, so removing
        // the new name afterward would delete the restored row. The same holds for a node ID that moved between nodes.
        for (HistoryRecord record : firstChanges) {
            if (!record.op().existedBefore() || record.kind() == HistoryKind.NODE) {
                meter.accept(record.size());
                remove(transaction, record);
            }
        }
        for (HistoryRecord record : firstChanges) {
            if (record.op().existedBefore()) {
                meter.accept(record.size());
                put(transaction, record);
            }
        }
        hiddenKeys.forEach(new KeyStore(transaction)::deleteTree);
        return StateSnapshot.of(index, current.offset(), current.floor(), transaction.freeze());
    }

    private static void remove(Transaction transaction, HistoryRecord record) {
        switch (record.kind()) {
            case KEY -> new KeyStore(transaction).delete(record.name());
            case NODE -> transaction.remove(CatalogTables.NODES, CatalogTables.nodeKey(record.node()));
            case SERVICE -> new ServiceStore(transaction).removeRow(record.node(), record.id());
            case CHECK -> transaction.remove(CatalogTables.CHECKS, CatalogTables.checkKey(record.node(), record.id()));
            case CONFIG -> {
                String[] kindAndName = record.name().utf8().split("/", 2);
                transaction.remove(ConfigTables.ENTRIES, ConfigTables.key(Scope.LOCAL, kindAndName[0], kindAndName[1]));
            }
            default -> throw cannotRewind(record);
        }
    }

    private static void put(Transaction transaction, HistoryRecord record) {
        Bytes before = record.before();
        if (before == null) {
            transaction.put(
                    KeyTables.KEYS, new DirEntryBuilder().key(record.name()).build());
            return;
        }
        switch (record.kind()) {
            case KEY -> transaction.put(KeyTables.KEYS, HistoryObjects.key(record.name(), before));
            case NODE -> transaction.put(CatalogTables.NODES, HistoryObjects.decode(before, NodeCodec.INSTANCE));
            case SERVICE ->
                new ServiceStore(transaction)
                        .restore(record.node(), HistoryObjects.decode(before, NodeServiceCodec.INSTANCE));
            case CHECK ->
                transaction.put(CatalogTables.CHECKS, HistoryObjects.decode(before, HealthCheckCodec.INSTANCE));
            case CONFIG -> transaction.put(ConfigTables.ENTRIES, HistoryObjects.decode(before, AnyEntryCodec.INSTANCE));
            default -> throw cannotRewind(record);
        }
    }

    private static IllegalArgumentException cannotRewind(HistoryRecord record) {
        return new IllegalArgumentException(
                "cannot rewind a record of kind " + record.kind().text());
    }
}
