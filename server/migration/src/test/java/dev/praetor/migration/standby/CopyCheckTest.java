package dev.praetor.migration.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.migration.preflight.CopyCheck;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.table.Transaction;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CopyCheckTest {
    private final TwoClusters clusters = new TwoClusters(true);
    private final CopyCheck check = new CopyCheck(clusters.context(1));
    private final Transaction tables =
            new Transaction(StateModules.SCHEMA.emptyState().tables());

    @AfterEach
    void close() {
        clusters.close();
    }

    private StateSnapshot state() {
        return StateSnapshot.of(1, 0, 0, tables.freeze());
    }

    private void policy(String rules) {
        tables.put(
                AclTables.POLICIES,
                new ACLPolicyBuilder()
                        .id(TwoClusters.id(1))
                        .name("app")
                        .rules(rules)
                        .build());
    }

    /** The keys share one value, so they take little real memory. */
    private void fillTo(int percent) {
        long target = clusters.context(1).quota().usage().quota() / 100 * percent;
        Bytes value = Bytes.wrap(new byte[100_000]);
        while (state().heapBytes() < target) {
            Bytes key = Bytes.of("key" + tables.table(KeyTables.KEYS).rows().size());
            tables.put(
                    KeyTables.KEYS, new DirEntryBuilder().key(key).value(value).build());
        }
    }

    @Test
    void refusesAnObjectThatChangedAfterTheRehearsal() throws IOException {
        policy("mesh = \"broken in Consul too\"");
        check.require(state());
        policy("mesh = \"read\"");
        check.require(state());

        policy("x {".repeat(201) + "}".repeat(201));
        assertThatThrownBy(() -> check.require(state())).hasMessageContainingAll("policy \"app\"", "policy update");
    }

    @Test
    void refusesAStateWithoutHeadroom() throws IOException {
        fillTo(85);
        check.require(state());

        fillTo(95);
        assertThatThrownBy(() -> check.require(state())).hasMessageContainingAll("% of the quota of server-", "-Xmx");
    }

    @Test
    void downloadsNothingToExplainAnUnrelatedFailure() {
        IOException failure = new IOException("connection refused");
        assertThat(check.explain(failure, () -> {
                    throw new AssertionError("downloaded");
                }))
                .isSameAs(failure);
    }
}
