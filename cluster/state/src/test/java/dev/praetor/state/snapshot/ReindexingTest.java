package dev.praetor.state.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.table.Transaction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReindexingTest {

    private static Transaction state(String contents, long index) {
        Transaction state = new Transaction(StateModules.SCHEMA.emptyState().tables());
        RaftIndex indexes = new RaftIndex(1, index);
        state.put(
                CatalogTables.NODES,
                new NodeBuilder().node("n").address(contents).raftIndex(indexes).build());
        state.put(
                AclTables.POLICIES,
                new ACLPolicyBuilder()
                        .id("11111111-2222-3333-4444-555555555555")
                        .name("p")
                        .description(contents)
                        .raftIndex(indexes)
                        .build());
        return state;
    }

    @ParameterizedTest
    @CsvSource({"saved, 5, 5, 5", "saved, 7, 5, 5", "other, 7, 5, 99", "other, 5, 99, 99"})
    void anObjectIsReindexedIfItCouldPassForTheOneItReplaces(String current, long index, long node, long policy) {
        Transaction restored = new Transaction(
                Reindexing.apply(state(current, index), state("saved", 5).freeze(), 99));

        assertThat(restored.table(CatalogTables.NODES)
                        .rows()
                        .prefix(new byte[0])
                        .toList())
                .isEqualTo(state("saved", node)
                        .table(CatalogTables.NODES)
                        .rows()
                        .prefix(new byte[0])
                        .toList());
        assertThat(restored.table(AclTables.POLICIES).rows().prefix(new byte[0]).toList())
                .isEqualTo(state("saved", policy)
                        .table(AclTables.POLICIES)
                        .rows()
                        .prefix(new byte[0])
                        .toList());
    }
}
