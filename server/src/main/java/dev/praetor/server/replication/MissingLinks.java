package dev.praetor.server.replication;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.Links;
import dev.praetor.state.table.Table;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a token or role waits for a policy or role that it links to. Each method returns the reason, or an
 * empty string. Pure.
 *
 * <p>The kinds replicate independently, and a link to a missing policy is ignored, including its deny rules. So a change
 * waits for its links. The exception is a change that also revokes something, such as the replacement of a broad policy
 * with a narrow one: waiting would keep the broad one in effect. The primary drops links to deleted objects from its
 * responses, so nothing waits for those.
 */
final class MissingLinks {
    private MissingLinks() {}

    static String of(StateSnapshot state, ACLToken written) {
        String policy = firstMissing(state, AclTables.POLICIES, written.policies());
        String reason = policy.isEmpty() ? firstMissing(state, AclTables.ROLES, written.roles()) : policy;
        ACLToken stored = state.table(AclTables.TOKENS).rows().get(AclTables.key(written.accessorId()));
        return reason.isEmpty() || stored == null || grants(written).containsAll(grants(Links.resolve(state, stored)))
                ? reason
                : "";
    }

    static String of(StateSnapshot state, ACLRole written) {
        String reason = firstMissing(state, AclTables.POLICIES, written.policies());
        ACLRole stored = state.table(AclTables.ROLES).rows().get(AclTables.key(written.id()));
        return reason.isEmpty() || stored == null || grants(written).containsAll(grants(Links.resolve(state, stored)))
                ? reason
                : "";
    }

    private static String firstMissing(StateSnapshot state, Table<?> table, @Nullable List<ACLLink> links) {
        return ids(links).stream()
                .filter(id -> state.table(table).rows().get(AclTables.key(id)) == null)
                .map(id -> "it links to " + id + ", which has not been replicated")
                .findFirst()
                .orElse("");
    }

    /** Includes the secret, which a token that is recreated revokes. */
    private static Set<Object> grants(ACLToken token) {
        Set<Object> grants = new HashSet<>(ids(token.policies()));
        grants.addAll(ids(token.roles()));
        grants.addAll(orEmpty(token.serviceIdentities()));
        grants.addAll(orEmpty(token.nodeIdentities()));
        grants.addAll(orEmpty(token.templatedPolicies()));
        grants.add(token.secretId());
        return grants;
    }

    private static Set<Object> grants(ACLRole role) {
        Set<Object> grants = new HashSet<>(ids(role.policies()));
        grants.addAll(orEmpty(role.serviceIdentities()));
        grants.addAll(orEmpty(role.nodeIdentities()));
        grants.addAll(orEmpty(role.templatedPolicies()));
        return grants;
    }

    private static List<String> ids(@Nullable List<ACLLink> links) {
        return orEmpty(links).stream().map(link -> AclRows.key(link.id())).toList();
    }
}
