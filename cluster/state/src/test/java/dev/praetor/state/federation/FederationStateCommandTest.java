package dev.praetor.state.federation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Machine;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.modules.MessageType;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Covers semantics.md 13.4. */
class FederationStateCommandTest {

    private final Machine machine = new Machine();

    private Object apply(String operation, String datacenter, long primaryIndex) {
        return machine.apply(
                MessageType.FEDERATION_STATE,
                new FederationStateRequest(
                        "",
                        operation,
                        new FederationState(datacenter, null, Instant.EPOCH, primaryIndex, new RaftIndex(0, 0)),
                        new WriteRequest("")));
    }

    @Test
    void primaryWriteSetsTheIndexAndReplicaKeepsIt() {
        assertThat(apply("upsert", "dc1", 0)).isEqualTo(true);
        long created = machine.index();
        assertThat(machine.query(new GetFederationState("dc1")).primaryModifyIndex())
                .isEqualTo(created);
        apply("upsert", "dc1", 77);
        FederationState copy = machine.query(new GetFederationState("dc1"));
        assertThat(copy.primaryModifyIndex()).isEqualTo(77);
        assertThat(copy.raftIndex()).isEqualTo(new RaftIndex(created, machine.index()));
    }

    @Test
    void deletesAStateAndRejectsInvalidRequests() {
        apply("upsert", "dc1", 0);
        apply("upsert", "dc2", 0);
        apply("delete", "dc1", 0);
        assertThat(machine.query(new ListFederationStates()))
                .extracting(FederationState::datacenter)
                .containsExactly("dc2");
        assertThat(apply("upsert", "", 0)).isEqualTo(new ApplyError("missing datacenter on federation state"));
        assertThat(apply("odd", "dc1", 0)).isEqualTo(new ApplyError("invalid federation state operation type: odd"));
    }
}
