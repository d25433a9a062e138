package dev.praetor.state.snapshot;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.session.Session;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.Links;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.snapshot.format.StateException;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Compares a state with the one that restoring a snapshot would give. It loads one step of the restore at a time into
 * scratch tables, looks up each row in the state, and finally compares the row counts, so it needs no second copy of the
 * data.
 *
 * <p>It ignores only what no client can read after a restore, and what a snapshot lacks: tombstones and Consul's index
 * table, which the floor hides; the stored names of ACL links, which reads resolve; a node's locality; and the letter case
 * in which an instance was given its node's name. Not
 * thread-safe.
 */
public final class StateComparison {
    private static final Schema SCHEMA = StateModules.SCHEMA;

    /** The tables that the records of other tables fill. */
    private static final List<Table<?>> NESTED =
            List.of(CatalogTables.SERVICES, CatalogTables.CHECKS, SessionTables.SESSION_CHECKS, KeptTables.KEPT);

    private final StateReader state;
    private final Map<Table<?>, Long> counts = new LinkedHashMap<>();

    /** The hashes of the snapshot's row keys, which find a surplus row for four bytes per row. */
    private final Map<Table<?>, IntStream.Builder> keyHashes = new HashMap<>();

    /** Each step that continues a node loads that node again. */
    private String lastNode = "";

    private StateComparison(StateSnapshot snapshot) {
        // The records of a later table may be kept or in their tables. A private copy has them all in tables.
        Transaction copy = new Transaction(snapshot.tables());
        SCHEMA.loadedFeatures().forEach(feature -> KeptRecordMigration.migrate(SCHEMA, feature, copy));
        state = copy;
        for (TableDescriptor descriptor : SCHEMA.descriptors()) {
            Table<?> table = descriptor.table();
            if (NESTED.contains(table) || (descriptor.records() != null && table != KeyTables.TOMBSTONES)) {
                counts.put(table, 0L);
            }
        }
    }

    /**
     * Returns the first difference, which names a table and a record but no value or secret, or null if there is none.
     *
     * @param stream the state of a snapshot; it is not read beyond the first difference
     * @throws StateException if either side has a corrupt record
     */
    public static @Nullable String difference(StateSnapshot snapshot, InputStream stream) throws IOException {
        try {
            return new StateComparison(snapshot).compare(new RestoreSteps("", stream));
        } catch (CommandRejectedException | MsgpackException corrupt) {
            throw new StateException(String.valueOf(corrupt.getMessage()));
        }
    }

    private @Nullable String compare(RestoreSteps steps) throws IOException {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        for (RestoreRequest step = steps.next(); step != null; step = steps.next()) {
            if (step.data() != null && !step.op().equals(RestoreRequest.BEGIN)) {
                records.writeBytes(step.data().array());
            }
            if (step.op().equals(RestoreRequest.RECORDS)) {
                String difference = compareRecords(records.toByteArray());
                if (difference != null) {
                    return difference;
                }
                records.reset();
            }
        }
        for (Map.Entry<Table<?>, Long> expected : counts.entrySet()) {
            long actual = count(expected.getKey());
            if (actual != expected.getValue()) {
                return "table " + expected.getKey() + " has " + actual + " records, but " + expected.getValue()
                        + " in the snapshot" + surplus(expected.getKey());
            }
        }
        return null;
    }

    private @Nullable String compareRecords(byte[] records) throws StateException {
        Transaction scratch = new Transaction(SCHEMA.emptyState().tables());
        new RecordReader(SCHEMA.descriptors(), scratch, 0).readRecords(records);
        for (Change<?> change : scratch.takeChanges()) {
            String difference = compareRow(change);
            if (difference != null) {
                return difference;
            }
        }
        return null;
    }

    private <R> @Nullable String compareRow(Change<R> change) {
        Table<R> table = change.table();
        R expected = change.after();
        if (expected == null || !counts.containsKey(table) || isIgnored(expected)) {
            return null;
        }
        if (expected instanceof Node node) {
            if (node.node().equals(lastNode)) {
                return null;
            }
            lastNode = node.node();
        }
        if (change.before() == null) {
            counts.merge(table, 1L, Long::sum);
            keyHashes.computeIfAbsent(table, _ -> IntStream.builder()).add(hash(table.key(expected)));
        }
        R actual = state.table(table).rows().get(table.key(expected));
        if (actual != null && (actual.equals(expected) || content(actual).equals(content(expected)))) {
            return null;
        }
        return "in table " + table + ", " + name(expected, table.indexOf(expected))
                + (actual == null ? " is missing" : " differs from the snapshot");
    }

    /** Names a row that the snapshot lacks. A hash collision can only omit the name. */
    private <R> String surplus(Table<R> table) {
        int[] expected = keyHashes
                .getOrDefault(table, IntStream.builder())
                .build()
                .sorted()
                .toArray();
        Cursor<R> rows = state.table(table).rows().prefix(new byte[0]);
        while (rows.next()) {
            R row = rows.value();
            if (!isIgnored(row) && Arrays.binarySearch(expected, hash(table.key(row))) < 0) {
                return ", which lacks " + name(row, table.indexOf(row));
            }
        }
        return "";
    }

    private static int hash(byte[] key) {
        CRC32C checksum = new CRC32C();
        checksum.update(key);
        return (int) checksum.getValue();
    }

    private long count(Table<?> table) {
        long count = state.table(table).rows().size();
        if (table == KeptTables.KEPT) {
            Cursor<KeptRecord> rows = state.table(KeptTables.KEPT).rows().prefix(new byte[0]);
            while (rows.next()) {
                count -= isIgnored(rows.value()) ? 1 : 0;
            }
        }
        return count;
    }

    private static boolean isIgnored(Object row) {
        if (!(row instanceof KeptRecord kept)) {
            return false;
        }
        if (kept.type() == RecordType.INDEX.number()) {
            return !IndexRow.read(kept.value()).key().equals(IndexRow.CA_SERIAL);
        }
        return kept.type() == RecordType.SYSTEM_METADATA.number() && UsedFeatures.isFeatureKey(kept.key());
    }

    /** Returns the part of a row that must be equal. */
    private Object content(Object row) {
        return switch (row) {
            case Node node -> NodeBuilder.from(node).locality(null).build();
            case ServiceInstance instance -> instance.service();
            case ACLToken token -> Links.resolve(state, token);
            // A restore may mark credentials that this cluster does not allow.
            case CAConfiguration config -> config.raftIndex();
            case KeptRecord kept -> content(kept);
            default -> row;
        };
    }

    /** Equal records may be encoded differently, because Consul writes maps in random order. */
    private static Object content(KeptRecord kept) {
        byte[] value = kept.value().array();
        if (kept.type() == RecordType.REGISTER.number()) {
            return RegisterRequestBuilder.from(MsgpackReader.decode(value, RegisterRequestCodec.INSTANCE))
                    .locality(null)
                    .build();
        }
        // Praetor neither decodes nor serves resources.
        return kept.type() == RecordType.RESOURCE.number()
                ? kept.key()
                : Collections.singletonList(new MsgpackReader(value).any());
    }

    /** Session IDs, query IDs and tokens are secrets, so most rows are named by their index. */
    private static String name(Object row, long modifyIndex) {
        return switch (row) {
            case DirEntry entry -> "key " + GoQuote.quote(entry.key().array());
            case Node node -> "node " + GoQuote.quote(node.node());
            case ServiceInstance instance ->
                onNode("service", instance.service().id(), instance.node());
            case HealthCheck check -> onNode("check", check.checkId(), check.node());
            case Coordinate coordinate -> "node " + GoQuote.quote(coordinate.node());
            case ServiceVirtualIp address ->
                "service " + GoQuote.quote(address.service().serviceName().name());
            case Session session ->
                onNode("session", session.name(), session.node()) + " with ModifyIndex " + modifyIndex;

            case KeptRecord kept -> "a record of type " + kept.type();
            default -> modifyIndex == 0 ? "a record" : "the record with ModifyIndex " + modifyIndex;
        };
    }

    private static String onNode(String kind, String id, String node) {
        return kind + " " + GoQuote.quote(id) + " on node " + GoQuote.quote(node);
    }
}
