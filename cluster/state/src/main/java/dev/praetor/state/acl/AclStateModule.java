package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLAuthMethodBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLAuthMethodBatchSetRequestCodec;
import dev.praetor.model.acl.ACLBindingRuleBatchDeleteRequest;
import dev.praetor.model.acl.ACLBindingRuleBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLBindingRuleBatchSetRequestCodec;
import dev.praetor.model.acl.ACLPolicyBatchDeleteRequest;
import dev.praetor.model.acl.ACLPolicyBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLPolicyBatchSetRequestCodec;
import dev.praetor.model.acl.ACLRoleBatchDeleteRequest;
import dev.praetor.model.acl.ACLRoleBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLRoleBatchSetRequestCodec;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLTokenBatchSetRequestCodec;
import dev.praetor.model.acl.ACLTokenBootstrapRequestCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.RecordType;
import java.util.List;

/** The ACL tables and commands. */
public final class AclStateModule {

    /** Creates the initial management token. Returns nothing. */
    public static final CommandType ACL_BOOTSTRAP = CommandType.of(
            "ACL_BOOTSTRAP",
            11,
            ClusterVersion.BASELINE,
            ACLTokenBootstrapRequestCodec.INSTANCE,
            new ApplyBootstrap(),
            "fsm.acl.token",
            _ -> "bootstrap");

    /** Writes tokens. Returns nothing. */
    public static final CommandType ACL_TOKEN_SET = CommandType.of(
            "ACL_TOKEN_SET",
            17,
            ClusterVersion.BASELINE,
            ACLTokenBatchSetRequestCodec.INSTANCE,
            new ApplyTokens(),
            "fsm.acl.token",
            _ -> "upsert");

    /** Deletes tokens. Returns nothing, like the other ACL commands. */
    public static final CommandType ACL_TOKEN_DELETE = CommandType.of(
            "ACL_TOKEN_DELETE",
            18,
            ClusterVersion.BASELINE,
            ACLTokenBatchDeleteRequestCodec.INSTANCE,
            new Removal<>(AclTables.TOKENS, ACLTokenBatchDeleteRequest::tokenIds),
            "fsm.acl.token",
            _ -> "delete");

    public static final CommandType ACL_POLICY_SET = CommandType.of(
            "ACL_POLICY_SET",
            19,
            ClusterVersion.BASELINE,
            ACLPolicyBatchSetRequestCodec.INSTANCE,
            new ApplyPolicies(),
            "fsm.acl.policy",
            _ -> "upsert");

    public static final CommandType ACL_POLICY_DELETE = CommandType.of(
            "ACL_POLICY_DELETE",
            20,
            ClusterVersion.BASELINE,
            ACLPolicyBatchDeleteRequestCodec.INSTANCE,
            new Removal<>(AclTables.POLICIES, ACLPolicyBatchDeleteRequest::policyIds),
            "fsm.acl.policy",
            _ -> "delete");

    public static final CommandType ACL_ROLE_SET = CommandType.of(
            "ACL_ROLE_SET",
            23,
            ClusterVersion.BASELINE,
            ACLRoleBatchSetRequestCodec.INSTANCE,
            new ApplyRoles(),
            "fsm.acl.role",
            _ -> "upsert");

    public static final CommandType ACL_ROLE_DELETE = CommandType.of(
            "ACL_ROLE_DELETE",
            24,
            ClusterVersion.BASELINE,
            ACLRoleBatchDeleteRequestCodec.INSTANCE,
            new Removal<>(AclTables.ROLES, ACLRoleBatchDeleteRequest::roleIds),
            "fsm.acl.role",
            _ -> "delete");

    public static final CommandType ACL_BINDING_RULE_SET = CommandType.of(
            "ACL_BINDING_RULE_SET",
            25,
            ClusterVersion.BASELINE,
            ACLBindingRuleBatchSetRequestCodec.INSTANCE,
            new ApplyBindingRules(),
            "fsm.acl.bindingrule",
            _ -> "upsert");

    public static final CommandType ACL_BINDING_RULE_DELETE = CommandType.of(
            "ACL_BINDING_RULE_DELETE",
            26,
            ClusterVersion.BASELINE,
            ACLBindingRuleBatchDeleteRequestCodec.INSTANCE,
            new Removal<>(AclTables.BINDING_RULES, ACLBindingRuleBatchDeleteRequest::bindingRuleIds),
            "fsm.acl.bindingrule",
            _ -> "delete");

    public static final CommandType ACL_AUTH_METHOD_SET = CommandType.of(
            "ACL_AUTH_METHOD_SET",
            27,
            ClusterVersion.BASELINE,
            ACLAuthMethodBatchSetRequestCodec.INSTANCE,
            new ApplyAuthMethods(),
            "fsm.acl.authmethod",
            _ -> "upsert");

    public static final CommandType ACL_AUTH_METHOD_DELETE = CommandType.of(
            "ACL_AUTH_METHOD_DELETE",
            28,
            ClusterVersion.BASELINE,
            ACLAuthMethodBatchDeleteRequestCodec.INSTANCE,
            new RemoveAuthMethods(),
            "fsm.acl.authmethod",
            _ -> "delete");

    public static final StateModule MODULE = new StateModule(
            List.of(
                    TableDescriptor.exported(AclTables.TOKENS, RecordType.ACL_TOKEN)
                            .withIndexRow()
                            .withIndexRows(new BootstrapIndexRow()),
                    TableDescriptor.exported(AclTables.POLICIES, RecordType.ACL_POLICY)
                            .withIndexRow(),
                    TableDescriptor.exported(AclTables.ROLES, RecordType.ACL_ROLE)
                            .withIndexRow(),
                    TableDescriptor.exported(AclTables.BINDING_RULES, RecordType.ACL_BINDING_RULE)
                            .withIndexRow(),
                    TableDescriptor.exported(AclTables.AUTH_METHODS, RecordType.ACL_AUTH_METHOD)
                            .withIndexRow()),
            List.of(
                    ACL_BOOTSTRAP,
                    ACL_TOKEN_SET,
                    ACL_TOKEN_DELETE,
                    ACL_POLICY_SET,
                    ACL_POLICY_DELETE,
                    ACL_ROLE_SET,
                    ACL_ROLE_DELETE,
                    ACL_BINDING_RULE_SET,
                    ACL_BINDING_RULE_DELETE,
                    ACL_AUTH_METHOD_SET,
                    ACL_AUTH_METHOD_DELETE));

    private AclStateModule() {}
}
