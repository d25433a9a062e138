package dev.praetor.server.replication;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.FederationMethods;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.failing.Subject;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.federation.FederationTables;
import dev.praetor.state.modules.MessageType;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Replicates federation states. Lists contain the full states.
 *
 * @param datacenter the primary datacenter
 */
record ReplicatedFederationStates(String datacenter) implements ReplicatedKind<FederationState, FederationState> {

    private static final RaftIndex NO_INDEX = new RaftIndex(0, 0);

    @Override
    public String name() {
        return "federation state";
    }

    @Override
    public String metric() {
        return "federation-state";
    }

    @Override
    public Reply<Listing<FederationState>> list(Primary primary, QueryOptions options) {
        return primary.call(
                        FederationMethods.LIST,
                        new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", options))
                .map(response -> new Listing<>(
                        orEmpty(response.states()), response.meta().index()));
    }

    @Override
    public Entry entry(FederationState state) {
        return entry(state, state.raftIndex().modifyIndex());
    }

    /**
     * A federation state has no hash, so its version is its index in the primary plus its update time. The time is
     * needed because a restore can reuse an index.
     */
    private static Entry entry(FederationState state, @Unsigned long primaryIndex) {
        String version = Long.toUnsignedString(primaryIndex) + " " + state.updatedAt();
        return new Entry(state.datacenter(), Bytes.of(version), primaryIndex);
    }

    @Override
    public Entry fetchedEntry(FederationState state) {
        return entry(state);
    }

    @Override
    public List<Entry> localEntries(StateSnapshot state) {
        return AclRows.all(state, FederationTables.STATES).stream()
                .map(replica -> entry(replica, replica.primaryModifyIndex()))
                .toList();
    }

    @Override
    public Reply<List<FederationState>> fetch(Primary primary, List<FederationState> listed, QueryOptions options) {
        return Reply.of(listed);
    }

    @Override
    public List<Command> commands(List<String> removed, List<FederationState> written) {
        return Stream.concat(removals(removed), writes(written)).toList();
    }

    @Override
    public Subject subject(String key) {
        return Subject.of(Resource.OPERATOR, name(), key);
    }

    private static Stream<Command> removals(List<String> keys) {
        return keys.stream()
                .map(key -> command(
                        FederationStateRequest.DELETE, new FederationState(key, null, Instant.EPOCH, 0, NO_INDEX)));
    }

    private static Stream<Command> writes(List<FederationState> states) {
        return states.stream()
                .map(state -> command(
                        FederationStateRequest.UPSERT,
                        new FederationState(
                                state.datacenter(),
                                state.meshGateways(),
                                state.updatedAt(),
                                state.raftIndex().modifyIndex(),
                                state.raftIndex())));
    }

    private static Command command(String operation, FederationState state) {
        return new Command(
                MessageType.FEDERATION_STATE, new FederationStateRequest("", operation, state, Responses.NO_TOKEN));
    }
}
