package dev.praetor.server.endpoint.join;

import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.join.DnsPolicy;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.server.leader.PollingTask;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclStateModule;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.command.Command;
import dev.praetor.state.join.JoinTables;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Links the {@link DnsPolicy} to the tokens of enrolled nodes. Owned by the leader's executor. */
final class DnsPolicyLinker implements PollingTask.Planner {

    private static final int MAX_BATCH_SIZE = 256;

    /** Any token's change, such as a login, needs a scan of all nodes. A larger fleet is scanned less often. */
    private static final int NODES_PER_POLL = 10_000;

    /** Cleared once the policy has existed, because deleting it must disable DNS. */
    private boolean createsPolicy;

    private long checkedIndex;
    private int pollsToSkip;

    DnsPolicyLinker(boolean createsPolicy) {
        this.createsPolicy = createsPolicy;
    }

    @Override
    public @Nullable Command next(StateSnapshot state) {
        ACLPolicy policy =
                state.table(AclTables.POLICIES).rows(AclTables.POLICIES_BY_NAME).get(AclTables.key(DnsPolicy.NAME));
        if (policy == null) {
            return createsPolicy ? createPolicy() : null;
        }
        createsPolicy = false;
        long index = Math.max(
                state.table(AclTables.TOKENS).lastChange(),
                state.table(AclTables.POLICIES).lastChange());
        if (pollsToSkip > 0) {
            pollsToSkip--;
            return null;
        }
        if (index == checkedIndex) {
            return null;
        }
        List<ACLToken> updated = state.table(JoinTables.NODES).rows().prefix(new byte[0]).toList().stream()
                .flatMap(node -> Stream.ofNullable(JoinTables.aclToken(state, node)))
                .filter(token -> links(token).noneMatch(link -> link.id().equals(policy.id())))
                .limit(MAX_BATCH_SIZE)
                .map(token -> withLink(state, token, policy))
                .toList();
        if (updated.size() < MAX_BATCH_SIZE) {
            pollsToSkip = state.table(JoinTables.NODES).rows().size() / NODES_PER_POLL;
        }
        if (updated.isEmpty()) {
            checkedIndex = index;
            return null;
        }
        // Check-and-set, so that a token that was just changed or deleted is left for the next round.
        return new Command(
                AclStateModule.ACL_TOKEN_SET, new ACLTokenBatchSetRequest(updated, true, true, false, false));
    }

    private static Command createPolicy() {
        ACLPolicy created = ContentHash.with(DnsPolicy.create(UUID.randomUUID().toString()));
        return new Command(AclStateModule.ACL_POLICY_SET, new ACLPolicyBatchSetRequest(List.of(created)));
    }

    private static Stream<ACLLink> links(ACLToken token) {
        return Stream.ofNullable(token.policies()).flatMap(List::stream);
    }

    private static ACLToken withLink(StateSnapshot state, ACLToken token, ACLPolicy policy) {
        Stream<ACLLink> existing = links(token)
                .filter(link -> state.table(AclTables.POLICIES).rows().get(AclTables.key(link.id())) != null);
        return ContentHash.with(ACLTokenBuilder.from(token)
                .policies(Stream.concat(existing, Stream.of(new ACLLink(policy.id(), policy.name())))
                        .toList())
                .build());
    }
}
