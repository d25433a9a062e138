package dev.praetor.state.acl;

import dev.praetor.base.Lists;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodCodec;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleCodec;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyCodec;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleCodec;
import dev.praetor.model.acl.ACLTemplatedPolicy;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The ACL tables. IDs and names are case-insensitive; secrets are case-sensitive. */
public final class AclTables {

    public static final Table<ACLToken> TOKENS = new Table<>(
            14,
            "acl-tokens",
            ClusterVersion.BASELINE,
            RowCodec.of(ACLTokenCodec.INSTANCE),
            token -> key(token.accessorId()),
            token -> token.raftIndex().modifyIndex());

    /** Tokens by the secret that requests carry. */
    public static final Index<ACLToken> TOKENS_BY_SECRET = TOKENS.index(token -> secretKey(token.secretId()));

    /** Tokens that expire, soonest first. */
    public static final Index<ACLToken> TOKENS_BY_EXPIRATION = TOKENS.index(token -> token.expirationTime() == null
            ? null
            : new KeyBuilder()
                    .number(token.expirationTime().getEpochSecond())
                    .name(token.accessorId())
                    .build());

    /** Tokens by the {@linkplain #linkKey hash} of each policy, role, service and auth method, then by accessor ID. */
    public static final Index<ACLToken> TOKENS_BY_LINK = TOKENS.multiIndex(token -> linksOf(token).stream()
            .map(link -> new KeyBuilder(linkKey(link)).name(token.accessorId()).build())
            .toList());

    public static final Table<ACLPolicy> POLICIES = new Table<>(
            15,
            "acl-policies",
            ClusterVersion.BASELINE,
            RowCodec.of(ACLPolicyCodec.INSTANCE),
            policy -> key(policy.id()),
            policy -> policy.raftIndex().modifyIndex());

    public static final Index<ACLPolicy> POLICIES_BY_NAME = POLICIES.index(policy -> key(policy.name()));

    public static final Table<ACLRole> ROLES = new Table<>(
            16,
            "acl-roles",
            ClusterVersion.BASELINE,
            RowCodec.of(ACLRoleCodec.INSTANCE),
            role -> key(role.id()),
            role -> role.raftIndex().modifyIndex());

    public static final Index<ACLRole> ROLES_BY_NAME = ROLES.index(role -> key(role.name()));

    public static final Table<ACLBindingRule> BINDING_RULES = new Table<>(
            17,
            "acl-binding-rules",
            ClusterVersion.BASELINE,
            RowCodec.of(ACLBindingRuleCodec.INSTANCE),
            rule -> key(rule.id()),
            rule -> rule.raftIndex().modifyIndex());

    public static final Table<ACLAuthMethod> AUTH_METHODS = new Table<>(
            18,
            "acl-auth-methods",
            ClusterVersion.BASELINE,
            RowCodec.of(ACLAuthMethodCodec.INSTANCE),
            method -> key(method.name()),
            method -> method.raftIndex().modifyIndex());

    /** The tables that token permissions depend on. */
    public static final Set<Table<?>> PERMISSION_TABLES = Set.of(TOKENS, POLICIES, ROLES);

    public static final List<Table<?>> ALL = List.of(TOKENS, POLICIES, ROLES, BINDING_RULES, AUTH_METHODS);

    private AclTables() {}

    /** The key of an ID or a name. */
    public static byte[] key(String idOrName) {
        return new KeyBuilder().name(idOrName).build();
    }

    /** Returns a prefix in {@link #TOKENS_BY_LINK}. It is a hash, so readers must compare the links. */
    public static byte[] linkKey(String idOrName) {
        return new KeyBuilder().number(Names.lower(idOrName).hashCode()).build();
    }

    private static List<String> linksOf(ACLToken token) {
        List<String> links = new ArrayList<>(List.of(token.authMethod()));
        Lists.orEmpty(token.policies()).forEach(link -> links.add(link.id()));
        Lists.orEmpty(token.roles()).forEach(link -> links.add(link.id()));
        Lists.orEmpty(token.serviceIdentities()).forEach(identity -> links.add(identity.serviceName()));
        for (ACLTemplatedPolicy templated : Lists.orEmpty(token.templatedPolicies())) {
            if (templated.templateVariables() != null) {
                links.add(templated.templateVariables().name());
            }
        }
        links.removeIf(String::isEmpty);
        return links;
    }

    /** The key of a secret in {@link #TOKENS_BY_SECRET}. */
    public static byte[] secretKey(String secret) {
        return new KeyBuilder().text(secret).build();
    }
}
