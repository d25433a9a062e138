package dev.praetor.server.replication;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchDeleteRequest;
import dev.praetor.model.acl.ACLRoleBatchGetRequest;
import dev.praetor.model.acl.ACLRoleBatchSetRequest;
import dev.praetor.model.acl.ACLRoleCodec;
import dev.praetor.model.acl.ACLRoleListRequest;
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
 * Replicates roles.
 *
 * @param datacenter the primary datacenter
 */
record ReplicatedRoles(String datacenter, MissingLinks links) implements ReplicatedKind<ACLRole, ACLRole> {

    @Override
    public String name() {
        return "ACL role";
    }

    @Override
    public String metric() {
        return "acl-roles";
    }

    @Override
    public Reply<Listing<ACLRole>> list(Primary primary, QueryOptions options) {
        return primary.call(AclMethods.ROLE_LIST, new ACLRoleListRequest("", datacenter, options))
                .map(response ->
                        new Listing<>(orEmpty(response.roles()), response.meta().index()));
    }

    @Override
    public Entry entry(ACLRole role) {
        return new Entry(
                AclRows.key(role.id()),
                AclRows.content(role.hash(), role.serviceIdentities(), role.nodeIdentities(), ""),
                role.raftIndex().modifyIndex());
    }

    @Override
    public Entry fetchedEntry(ACLRole role) {
        return entry(role);
    }

    @Override
    public List<Entry> localEntries(StateSnapshot state) {
        return AclRows.all(state, AclTables.ROLES).stream().map(this::entry).toList();
    }

    @Override
    public Reply<List<ACLRole>> fetch(Primary primary, List<ACLRole> listed, QueryOptions options) {
        List<String> ids = listed.stream().map(ACLRole::id).toList();
        return primary.call(AclMethods.ROLE_BATCH_READ, new ACLRoleBatchGetRequest(ids, datacenter, options))
                .map(response -> orEmpty(response.roles()));
    }

    @Override
    public List<String> nameConflicts(StateSnapshot state, List<ACLRole> written) {
        return AclRows.nameConflicts(
                state, AclTables.ROLES, AclTables.ROLES_BY_NAME, written, ACLRole::name, ACLRole::id);
    }

    @Override
    public Reply<Set<String>> stillNeeded(
            Primary primary, StateSnapshot state, Set<String> removed, QueryOptions options) {
        return links.stillNeeded(primary, state, removed, options);
    }

    @Override
    public List<Command> commands(List<String> removed, List<ACLRole> written) {
        return Stream.concat(removals(removed), writes(written)).toList();
    }

    @Override
    public String obstacle(StateSnapshot state, ACLRole written) {
        return links.of(state, written);
    }

    private static Stream<Command> removals(List<String> keys) {
        return Batches.ofKeys(keys).stream()
                .map(ids -> new Command(MessageType.ACL_ROLE_DELETE, new ACLRoleBatchDeleteRequest(ids)));
    }

    private static Stream<Command> writes(List<ACLRole> objects) {
        return Batches.ofObjects(objects, ACLRoleCodec.INSTANCE).stream()
                .map(roles -> new Command(MessageType.ACL_ROLE_SET, new ACLRoleBatchSetRequest(roles, true)));
    }
}
