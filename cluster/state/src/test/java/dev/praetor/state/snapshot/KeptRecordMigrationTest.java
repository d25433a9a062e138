package dev.praetor.state.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicyCodec;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenCodec;
import dev.praetor.model.config.ConfigEntrySnapshotFormat;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.federation.FederationStateRequestCodec;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.ApplyBootstrap;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.GetConfigEntry;
import dev.praetor.state.federation.FederationTables;
import dev.praetor.state.federation.GetFederationState;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.query.FindPreparedQuery;
import dev.praetor.state.query.QueryTables;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.Transaction;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Snapshot records that a version without ACLs kept verbatim take effect in this version. */
class KeptRecordMigrationTest {

    private static final long RESTORED = 90;

    private final ACLToken token = new ACLTokenBuilder()
            .accessorId("11111111-0000-4000-8000-000000000001")
            .secretId("11111111-0000-4000-8000-000000000002")
            .raftIndex(new RaftIndex(7, 8))
            .build();
    private final ACLPolicy policy = new ACLPolicyBuilder()
            .id("11111111-0000-4000-8000-000000000003")
            .name("p")
            .rules("operator = \"read\"")
            .raftIndex(new RaftIndex(5, 6))
            .build();

    @Test
    void keptTokensAndPoliciesBecomeRows() throws IOException {
        Transaction old = new Transaction(StateModules.SCHEMA.emptyState().tables());
        old.begin(RESTORED);
        keep(old, RecordType.ACL_TOKEN, MsgpackWriter.encode(token, ACLTokenCodec.INSTANCE));
        keep(old, RecordType.ACL_POLICY, MsgpackWriter.encode(policy, ACLPolicyCodec.INSTANCE));
        keep(old, RecordType.INDEX, index("acl-tokens", 8));
        keep(old, RecordType.INDEX, index("acl-token-bootstrap", 7));
        keep(old, RecordType.INDEX, index("intentions", 3));
        StateSnapshot read = roundTrip(StateSnapshot.of(100, 0, RESTORED, old.freeze()));
        assertThat(read.table(AclTables.TOKENS).rows().first()).isEqualTo(token);
        assertThat(read.table(AclTables.POLICIES).rows().first()).isEqualTo(policy);
        assertThat(read.table(AclTables.TOKENS).lastChange()).isEqualTo(8);
        assertThat(read.table(AclTables.POLICIES).lastChange()).isEqualTo(RESTORED);
        assertThat(ApplyBootstrap.resetIndex(read)).isEqualTo(7);
        assertThat(read.table(KeptTables.KEPT).rows().size())
                .as("what is not built yet")
                .isEqualTo(1);
    }

    @Test
    void keptQueriesAreFoundByTheirNames() throws IOException {
        PreparedQuery query = new PreparedQueryBuilder()
                .id("11111111-0000-4000-8000-000000000004")
                .name("Geo")
                .raftIndex(new RaftIndex(5, 6))
                .build();
        Transaction old = new Transaction(StateModules.SCHEMA.emptyState().tables());
        old.begin(RESTORED);
        keep(old, RecordType.PREPARED_QUERY, MsgpackWriter.encode(query, PreparedQueryCodec.INSTANCE));
        keep(old, RecordType.INDEX, index("prepared-queries", 6));
        StateSnapshot read = roundTrip(StateSnapshot.of(100, 0, RESTORED, old.freeze()));
        assertThat(FindPreparedQuery.byName(read, "geo")).isEqualTo(query);
        assertThat(read.table(QueryTables.QUERIES).lastChange()).isEqualTo(6);
        assertThat(read.table(KeptTables.KEPT).rows().size()).isZero();
    }

    @Test
    void keptFederationStatesBecomeRows() throws IOException {
        FederationState state = new FederationState("dc2", null, Instant.EPOCH, 6, new RaftIndex(5, 6));
        Transaction old = new Transaction(StateModules.SCHEMA.emptyState().tables());
        old.begin(RESTORED);
        keep(
                old,
                RecordType.FEDERATION_STATE,
                MsgpackWriter.encode(
                        new FederationStateRequest("", FederationStateRequest.UPSERT, state, new WriteRequest("")),
                        FederationStateRequestCodec.INSTANCE));
        keep(old, RecordType.INDEX, index("federation-states", 6));
        StateSnapshot read = roundTrip(StateSnapshot.of(100, 0, RESTORED, old.freeze()));
        assertThat(new GetFederationState("dc2").run(read).value()).isEqualTo(state);
        assertThat(read.table(FederationTables.STATES).lastChange()).isEqualTo(6);
        assertThat(read.table(KeptTables.KEPT).rows().size()).isZero();
    }

    @Test
    void keptConfigEntriesAreFoundByKindAndName() throws IOException {
        ConfigEntry entry = new ServiceConfigEntryBuilder()
                .name("Web")
                .protocol("http")
                .raftIndex(new RaftIndex(5, 6))
                .build();
        MsgpackWriter out = new MsgpackWriter();
        ConfigEntrySnapshotFormat.write(entry, out);
        Transaction old = new Transaction(StateModules.SCHEMA.emptyState().tables());
        old.begin(RESTORED);
        keep(old, RecordType.CONFIG_ENTRY, out.toByteArray());
        keep(old, RecordType.INDEX, index("config-entries", 6));
        StateSnapshot read = roundTrip(StateSnapshot.of(100, 0, RESTORED, old.freeze()));
        assertThat(new GetConfigEntry("service-defaults", "web").run(read).value())
                .isEqualTo(EntryHash.withHash(entry));
        assertThat(read.table(ConfigTables.ENTRIES).lastChange()).isEqualTo(6);
        assertThat(read.table(KeptTables.KEPT).rows().size()).isZero();
    }

    private static StateSnapshot roundTrip(StateSnapshot state) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        InternalSnapshot.write(state, out);
        return InternalSnapshot.read(StateModules.SCHEMA, new ByteArrayInputStream(out.toByteArray()));
    }

    private static byte[] index(String name, long value) {
        MsgpackWriter out = new MsgpackWriter();
        new IndexRow(name, value).write(out);
        return out.toByteArray();
    }

    private static void keep(Transaction old, RecordType type, byte[] value) {
        old.put(KeptTables.KEPT, new KeptRecord(type.number(), Bytes.wrap(value), Bytes.wrap(value)));
    }
}
