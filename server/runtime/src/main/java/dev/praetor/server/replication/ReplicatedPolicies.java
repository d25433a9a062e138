package dev.praetor.server.replication;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchDeleteRequest;
import dev.praetor.model.acl.ACLPolicyBatchGetRequest;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLPolicyCodec;
import dev.praetor.model.acl.ACLPolicyListRequest;
import dev.praetor.model.acl.ACLPolicyListStub;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AclMethods;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replicates policies, including the built-in ones.
 *
 * @param datacenter the primary datacenter
 */
record ReplicatedPolicies(String datacenter, MissingLinks links)
        implements ReplicatedKind<ACLPolicyListStub, ACLPolicy> {

    @Override
    public String name() {
        return "ACL policy";
    }

    @Override
    public String metric() {
        return "acl-policies";
    }

    @Override
    public Reply<Listing<ACLPolicyListStub>> list(Primary primary, QueryOptions options) {
        return primary.call(AclMethods.POLICY_LIST, new ACLPolicyListRequest(datacenter, options))
                .map(response -> new Listing<>(
                        orEmpty(response.policies()), response.meta().index()));
    }

    @Override
    public Entry entry(ACLPolicyListStub listed) {
        return new Entry(
                AclRows.key(listed.id()), listed.hash(), listed.raftIndex().modifyIndex());
    }

    @Override
    public Entry fetchedEntry(ACLPolicy policy) {
        return new Entry(
                AclRows.key(policy.id()), policy.hash(), policy.raftIndex().modifyIndex());
    }

    @Override
    public List<Entry> localEntries(StateSnapshot state) {
        return AclRows.all(state, AclTables.POLICIES).stream()
                .map(this::fetchedEntry)
                .toList();
    }

    @Override
    public Reply<List<ACLPolicy>> fetch(Primary primary, List<ACLPolicyListStub> listed, QueryOptions options) {
        List<String> ids = listed.stream().map(ACLPolicyListStub::id).toList();
        return primary.call(AclMethods.POLICY_BATCH_READ, new ACLPolicyBatchGetRequest(ids, datacenter, options))
                .map(response -> orEmpty(response.policies()));
    }

    @Override
    public List<String> nameConflicts(StateSnapshot state, List<ACLPolicy> written) {
        return AclRows.nameConflicts(
                state, AclTables.POLICIES, AclTables.POLICIES_BY_NAME, written, ACLPolicy::name, ACLPolicy::id);
    }

    @Override
    public Reply<Set<String>> stillNeeded(
            Primary primary, StateSnapshot state, Set<String> removed, QueryOptions options) {
        return links.stillNeeded(primary, state, removed, options);
    }

    @Override
    public List<Command> commands(List<String> removed, List<ACLPolicy> written) {
        return Stream.concat(removals(removed), writes(written)).toList();
    }

    private static Stream<Command> removals(List<String> keys) {
        return Batches.ofKeys(keys).stream()
                .map(ids -> new Command(MessageType.ACL_POLICY_DELETE, new ACLPolicyBatchDeleteRequest(ids)));
    }

    private static Stream<Command> writes(List<ACLPolicy> objects) {
        return Batches.ofObjects(objects, ACLPolicyCodec.INSTANCE).stream()
                .map(policies -> new Command(MessageType.ACL_POLICY_SET, new ACLPolicyBatchSetRequest(policies)));
    }
}
