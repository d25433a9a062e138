package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effective policies, roles and defaults of a token.
 *
 * @param expandedPolicies the policies of the token and its roles, and the synthetic policies of its identities
 * @param agentAclDefaultPolicy the responding server's default policy, {@code allow} or {@code deny}
 * @param resolvedByAgent the name of that server
 */
@GoStruct("ExpandedTokenInfo")
public record ExpandedTokenInfo(
        @Nullable List<ACLPolicy> expandedPolicies,
        @Nullable List<ACLRole> expandedRoles,
        @Key("NamespaceDefaultPolicyIDs") @Nullable List<String> namespaceDefaultPolicyIds,
        @Key("NamespaceDefaultRoleIDs") @Nullable List<String> namespaceDefaultRoleIds,
        @Key("AgentACLDefaultPolicy") String agentAclDefaultPolicy,
        @Key("AgentACLDownPolicy") String agentAclDownPolicy,
        String resolvedByAgent) {}
