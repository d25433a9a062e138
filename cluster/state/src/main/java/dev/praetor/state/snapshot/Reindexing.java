package dev.praetor.state.snapshot;

import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.kv.RestoredKeys;
import dev.praetor.state.operator.AutopilotTable;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Gives rows the index of the restore that brings them back. See docs/internals/key-indexes.md#the-rule. */
public final class Reindexing {

    /** Consul replicates one of these only if its index has risen. */
    private static final List<Versioned<?>> REPLICATED = List.of(
            new Versioned<>(
                    ConfigTables.ENTRIES, ConfigEntry::raftIndex, (row, at) -> row.withHashAndIndex(row.hash(), at)),
            new Versioned<>(
                    AclTables.TOKENS,
                    ACLToken::raftIndex,
                    (row, at) -> ACLTokenBuilder.from(row).raftIndex(at).build()),
            new Versioned<>(
                    AclTables.POLICIES,
                    ACLPolicy::raftIndex,
                    (row, at) -> ACLPolicyBuilder.from(row).raftIndex(at).build()),
            new Versioned<>(
                    AclTables.ROLES,
                    ACLRole::raftIndex,
                    (row, at) -> ACLRoleBuilder.from(row).raftIndex(at).build()));

    /** For these, it is enough that a check-and-set can tell the two versions apart. */
    private static final List<Versioned<?>> COMPARED = List.of(
            new Versioned<>(AutopilotTable.AUTOPILOT, AutopilotConfig::raftIndex, AutopilotConfig::withRaftIndex),
            new Versioned<>(
                    CatalogTables.NODES,
                    Node::raftIndex,
                    (row, at) -> NodeBuilder.from(row).raftIndex(at).build()),
            new Versioned<>(
                    CatalogTables.CHECKS,
                    HealthCheck::raftIndex,
                    (row, at) -> HealthCheckBuilder.from(row).raftIndex(at).build()),
            new Versioned<>(
                    CatalogTables.SERVICES,
                    row -> row.service().raftIndex(),
                    (row, at) -> new ServiceInstance(
                            row.node(),
                            NodeServiceBuilder.from(row.service()).raftIndex(at).build())));

    private Reindexing() {}

    /** Reindexes all keys, and the other objects that could be mistaken for the version that they replace. */
    public static List<TableVersion<?>> apply(
            StateReader replaced, List<TableVersion<?>> restored, @Unsigned long index) {
        Transaction transaction = new Transaction(restored);
        transaction.begin(index);
        RestoredKeys.reindex(transaction);
        REPLICATED.forEach(kind -> kind.reindex(replaced, transaction, false));
        COMPARED.forEach(kind -> kind.reindex(replaced, transaction, true));
        return transaction.freeze();
    }

    private record Versioned<R>(
            Table<R> table, Function<R, RaftIndex> indexes, BiFunction<R, RaftIndex, R> withIndexes) {

        @SuppressWarnings("ReferenceEquality") // A restore shares unchanged rows, which need not be encoded.
        void reindex(StateReader replaced, Transaction restored, boolean onlyWithSameIndex) {
            Cursor<R> rows = replaced.table(table).rows().prefix(new byte[0]);
            while (rows.next()) {
                R row = restored.table(table).rows().get(table.key(rows.value()));
                if (row != null
                        && (!onlyWithSameIndex || table.indexOf(row) == table.indexOf(rows.value()))
                        && row != rows.value()
                        && !Arrays.equals(contents(row), contents(rows.value()))) {
                    restored.put(
                            table,
                            withIndexes.apply(
                                    row, new RaftIndex(indexes.apply(row).createIndex(), restored.index())));
                }
            }
        }

        /** Unlike {@code equals}, this does not depend on whether a server got the row from its log or from a Raft snapshot. */
        private byte[] contents(R row) {
            MsgpackWriter out = new MsgpackWriter();
            table.codec().writeCompared(withIndexes.apply(row, new RaftIndex(0, 0)), out);
            return out.toByteArray();
        }
    }
}
