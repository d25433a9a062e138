package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.ACL;
import static dev.praetor.protocol.PermissionRule.redact;
import static dev.praetor.protocol.PermissionRule.require;
import static dev.praetor.protocol.PermissionRule.requireIf;

import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodCodec;
import dev.praetor.model.acl.ACLAuthMethodDeleteRequest;
import dev.praetor.model.acl.ACLAuthMethodDeleteRequestCodec;
import dev.praetor.model.acl.ACLAuthMethodGetRequest;
import dev.praetor.model.acl.ACLAuthMethodGetRequestCodec;
import dev.praetor.model.acl.ACLAuthMethodListRequest;
import dev.praetor.model.acl.ACLAuthMethodListRequestCodec;
import dev.praetor.model.acl.ACLAuthMethodListResponse;
import dev.praetor.model.acl.ACLAuthMethodListResponseCodec;
import dev.praetor.model.acl.ACLAuthMethodResponse;
import dev.praetor.model.acl.ACLAuthMethodResponseCodec;
import dev.praetor.model.acl.ACLAuthMethodSetRequest;
import dev.praetor.model.acl.ACLAuthMethodSetRequestCodec;
import dev.praetor.model.acl.ACLAuthorizationResponse;
import dev.praetor.model.acl.ACLAuthorizationResponseCodec;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleCodec;
import dev.praetor.model.acl.ACLBindingRuleDeleteRequest;
import dev.praetor.model.acl.ACLBindingRuleDeleteRequestCodec;
import dev.praetor.model.acl.ACLBindingRuleGetRequest;
import dev.praetor.model.acl.ACLBindingRuleGetRequestCodec;
import dev.praetor.model.acl.ACLBindingRuleListRequest;
import dev.praetor.model.acl.ACLBindingRuleListRequestCodec;
import dev.praetor.model.acl.ACLBindingRuleListResponse;
import dev.praetor.model.acl.ACLBindingRuleListResponseCodec;
import dev.praetor.model.acl.ACLBindingRuleResponse;
import dev.praetor.model.acl.ACLBindingRuleResponseCodec;
import dev.praetor.model.acl.ACLBindingRuleSetRequest;
import dev.praetor.model.acl.ACLBindingRuleSetRequestCodec;
import dev.praetor.model.acl.ACLInitialTokenBootstrapRequest;
import dev.praetor.model.acl.ACLInitialTokenBootstrapRequestCodec;
import dev.praetor.model.acl.ACLLoginRequest;
import dev.praetor.model.acl.ACLLoginRequestCodec;
import dev.praetor.model.acl.ACLLogoutRequest;
import dev.praetor.model.acl.ACLLogoutRequestCodec;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchGetRequest;
import dev.praetor.model.acl.ACLPolicyBatchGetRequestCodec;
import dev.praetor.model.acl.ACLPolicyBatchResponse;
import dev.praetor.model.acl.ACLPolicyBatchResponseCodec;
import dev.praetor.model.acl.ACLPolicyCodec;
import dev.praetor.model.acl.ACLPolicyDeleteRequest;
import dev.praetor.model.acl.ACLPolicyDeleteRequestCodec;
import dev.praetor.model.acl.ACLPolicyGetRequest;
import dev.praetor.model.acl.ACLPolicyGetRequestCodec;
import dev.praetor.model.acl.ACLPolicyListRequest;
import dev.praetor.model.acl.ACLPolicyListRequestCodec;
import dev.praetor.model.acl.ACLPolicyListResponse;
import dev.praetor.model.acl.ACLPolicyListResponseCodec;
import dev.praetor.model.acl.ACLPolicyResponse;
import dev.praetor.model.acl.ACLPolicyResponseCodec;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLPolicySetRequestCodec;
import dev.praetor.model.acl.ACLReplicationStatus;
import dev.praetor.model.acl.ACLReplicationStatusCodec;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchGetRequest;
import dev.praetor.model.acl.ACLRoleBatchGetRequestCodec;
import dev.praetor.model.acl.ACLRoleBatchResponse;
import dev.praetor.model.acl.ACLRoleBatchResponseCodec;
import dev.praetor.model.acl.ACLRoleCodec;
import dev.praetor.model.acl.ACLRoleDeleteRequest;
import dev.praetor.model.acl.ACLRoleDeleteRequestCodec;
import dev.praetor.model.acl.ACLRoleGetRequest;
import dev.praetor.model.acl.ACLRoleGetRequestCodec;
import dev.praetor.model.acl.ACLRoleListRequest;
import dev.praetor.model.acl.ACLRoleListRequestCodec;
import dev.praetor.model.acl.ACLRoleListResponse;
import dev.praetor.model.acl.ACLRoleListResponseCodec;
import dev.praetor.model.acl.ACLRoleResponse;
import dev.praetor.model.acl.ACLRoleResponseCodec;
import dev.praetor.model.acl.ACLRoleSetRequest;
import dev.praetor.model.acl.ACLRoleSetRequestCodec;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchGetRequest;
import dev.praetor.model.acl.ACLTokenBatchGetRequestCodec;
import dev.praetor.model.acl.ACLTokenBatchResponse;
import dev.praetor.model.acl.ACLTokenBatchResponseCodec;
import dev.praetor.model.acl.ACLTokenCodec;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenDeleteRequestCodec;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.ACLTokenGetRequestCodec;
import dev.praetor.model.acl.ACLTokenListRequest;
import dev.praetor.model.acl.ACLTokenListRequestBuilder;
import dev.praetor.model.acl.ACLTokenListRequestCodec;
import dev.praetor.model.acl.ACLTokenListResponse;
import dev.praetor.model.acl.ACLTokenListResponseCodec;
import dev.praetor.model.acl.ACLTokenResponse;
import dev.praetor.model.acl.ACLTokenResponseCodec;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.acl.ACLTokenSetRequestCodec;
import dev.praetor.model.acl.RemoteACLAuthorizationRequest;
import dev.praetor.model.acl.RemoteACLAuthorizationRequestCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/**
 * The ACL RPC methods (wire-rpc.md section 5).
 *
 * <p>This class exceeds 500 lines because it is a table with one declaration per method.
 */
public final class AclMethods {

    /** Creates the initial management token. Succeeds only once. */
    public static final Method<ACLInitialTokenBootstrapRequest, ACLToken> BOOTSTRAP = new Method<>(
            "ACL.BootstrapTokens",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.openWrite(ACLInitialTokenBootstrapRequest::datacenter),
            ACLInitialTokenBootstrapRequestCodec.INSTANCE,
            ACLTokenCodec.INSTANCE);

    /** Reads a token by accessor ID or secret ID. */
    public static final Method<ACLTokenGetRequest, ACLTokenResponse> TOKEN_READ = new Method<>(
            "ACL.TokenRead",
            PermissionRules.of(requireIf(AclMethods::isByAccessor, ACL, READ), redact(ACL, WRITE)),
            RateClass.READ,
            Routing.<ACLTokenGetRequest>openRead()
                    .withToken(AclMethods::readerToken)
                    .inPrimary(
                            AclMethods::withoutTokens,
                            (request, primary) -> new ACLTokenGetRequest(
                                    request.tokenId(),
                                    request.tokenIdType(),
                                    request.expanded(),
                                    primary,
                                    request.options())),
            ACLTokenGetRequestCodec.INSTANCE,
            ACLTokenResponseCodec.INSTANCE);

    /** Creates a token with the same links as another. */
    public static final Method<ACLTokenSetRequest, ACLToken> TOKEN_CLONE = new Method<>(
            "ACL.TokenClone",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.token.clone"),
            Routing.<ACLTokenSetRequest>write().inPrimary(AclMethods::withoutTokens, AclMethods::withDatacenter),
            ACLTokenSetRequestCodec.INSTANCE,
            ACLTokenCodec.INSTANCE);

    /** Creates or replaces a token. */
    public static final Method<ACLTokenSetRequest, ACLToken> TOKEN_SET = new Method<>(
            "ACL.TokenSet",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.token.upsert"),
            Routing.<ACLTokenSetRequest>write()
                    .inPrimary(
                            (request, aclsEnabled, _) ->
                                    aclsEnabled && !request.aclToken().local(),
                            AclMethods::withDatacenter),
            ACLTokenSetRequestCodec.INSTANCE,
            ACLTokenCodec.INSTANCE);

    /** Deletes a token and returns its accessor ID. */
    public static final Method<ACLTokenDeleteRequest, String> TOKEN_DELETE = new Method<>(
            "ACL.TokenDelete",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.token.delete"),
            Routing.<ACLTokenDeleteRequest>write().inPrimary(AclMethods::withoutTokens, AclMethods::withDatacenter),
            ACLTokenDeleteRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Lists tokens. Secrets are redacted unless the caller has write permission. */
    public static final Method<ACLTokenListRequest, ACLTokenListResponse> TOKEN_LIST = new Method<>(
            "ACL.TokenList",
            PermissionRules.of(require(ACL, READ), redact(ACL, WRITE)),
            RateClass.READ,
            Routing.<ACLTokenListRequest>read().inPrimary(AclMethods::withoutTokens, AclMethods::globalTokens),
            ACLTokenListRequestCodec.INSTANCE,
            ACLTokenListResponseCodec.INSTANCE);

    /** Reads tokens by accessor ID, for replication. */
    public static final Method<ACLTokenBatchGetRequest, ACLTokenBatchResponse> TOKEN_BATCH_READ = new Method<>(
            "ACL.TokenBatchRead",
            PermissionRules.of(require(ACL, READ), redact(ACL, WRITE)),
            RateClass.READ,
            Routing.<ACLTokenBatchGetRequest>read()
                    .inPrimary(
                            AclMethods::withoutTokens,
                            (request, primary) ->
                                    new ACLTokenBatchGetRequest(request.accessorIds(), primary, request.options())),
            ACLTokenBatchGetRequestCodec.INSTANCE,
            ACLTokenBatchResponseCodec.INSTANCE);

    /** Reads a policy, if it exists. */
    public static final Method<ACLPolicyGetRequest, ACLPolicyResponse> POLICY_READ = new Method<>(
            "ACL.PolicyRead",
            PermissionRules.of(require(ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ACLPolicyGetRequestCodec.INSTANCE,
            ACLPolicyResponseCodec.INSTANCE);

    /** Reads policies by ID, for replication. */
    public static final Method<ACLPolicyBatchGetRequest, ACLPolicyBatchResponse> POLICY_BATCH_READ = new Method<>(
            "ACL.PolicyBatchRead",
            PermissionRules.of(require(ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ACLPolicyBatchGetRequestCodec.INSTANCE,
            ACLPolicyBatchResponseCodec.INSTANCE);

    /** Creates or replaces a policy. */
    public static final Method<ACLPolicySetRequest, ACLPolicy> POLICY_SET = new Method<>(
            "ACL.PolicySet",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.policy.upsert"),
            Routing.<ACLPolicySetRequest>write()
                    .inPrimary(
                            AclMethods::always,
                            (request, primary) ->
                                    new ACLPolicySetRequest(request.policy(), primary, request.writeRequest())),
            ACLPolicySetRequestCodec.INSTANCE,
            ACLPolicyCodec.INSTANCE);

    /** Deletes a policy and returns its name. */
    public static final Method<ACLPolicyDeleteRequest, String> POLICY_DELETE = new Method<>(
            "ACL.PolicyDelete",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.policy.delete"),
            Routing.<ACLPolicyDeleteRequest>write()
                    .inPrimary(
                            AclMethods::always,
                            (request, primary) ->
                                    new ACLPolicyDeleteRequest(request.policyId(), primary, request.writeRequest())),
            ACLPolicyDeleteRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Lists all policies without their rules. */
    public static final Method<ACLPolicyListRequest, ACLPolicyListResponse> POLICY_LIST = new Method<>(
            "ACL.PolicyList",
            PermissionRules.of(require(ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ACLPolicyListRequestCodec.INSTANCE,
            ACLPolicyListResponseCodec.INSTANCE);

    /** Reads the policies of the requesting token, for client agents. */
    public static final Method<ACLPolicyBatchGetRequest, ACLPolicyBatchResponse> POLICY_RESOLVE = new Method<>(
            "ACL.PolicyResolve",
            PermissionRules.none(),
            RateClass.READ,
            Routing.<ACLPolicyBatchGetRequest>read()
                    .inPrimary(
                            AclMethods::withoutTokens,
                            (request, primary) ->
                                    new ACLPolicyBatchGetRequest(request.policyIds(), primary, request.options())),
            ACLPolicyBatchGetRequestCodec.INSTANCE,
            ACLPolicyBatchResponseCodec.INSTANCE);

    /** Reads a role, if it exists. */
    public static final Method<ACLRoleGetRequest, ACLRoleResponse> ROLE_READ = new Method<>(
            "ACL.RoleRead",
            PermissionRules.of(require(ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ACLRoleGetRequestCodec.INSTANCE,
            ACLRoleResponseCodec.INSTANCE);

    /** Reads roles by ID, for replication. */
    public static final Method<ACLRoleBatchGetRequest, ACLRoleBatchResponse> ROLE_BATCH_READ = new Method<>(
            "ACL.RoleBatchRead",
            PermissionRules.of(require(ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ACLRoleBatchGetRequestCodec.INSTANCE,
            ACLRoleBatchResponseCodec.INSTANCE);

    /** Creates or replaces a role. */
    public static final Method<ACLRoleSetRequest, ACLRole> ROLE_SET = new Method<>(
            "ACL.RoleSet",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.role.upsert"),
            Routing.<ACLRoleSetRequest>write()
                    .inPrimary(
                            AclMethods::always,
                            (request, primary) ->
                                    new ACLRoleSetRequest(request.role(), primary, request.writeRequest())),
            ACLRoleSetRequestCodec.INSTANCE,
            ACLRoleCodec.INSTANCE);

    /** Deletes a role and returns its name. */
    public static final Method<ACLRoleDeleteRequest, String> ROLE_DELETE = new Method<>(
            "ACL.RoleDelete",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.role.delete"),
            Routing.<ACLRoleDeleteRequest>write()
                    .inPrimary(
                            AclMethods::always,
                            (request, primary) ->
                                    new ACLRoleDeleteRequest(request.roleId(), primary, request.writeRequest())),
            ACLRoleDeleteRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Lists roles, optionally filtered by policy. */
    public static final Method<ACLRoleListRequest, ACLRoleListResponse> ROLE_LIST = new Method<>(
            "ACL.RoleList",
            PermissionRules.of(require(ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ACLRoleListRequestCodec.INSTANCE,
            ACLRoleListResponseCodec.INSTANCE);

    /** Reads the roles of the requesting token, for client agents. */
    public static final Method<ACLRoleBatchGetRequest, ACLRoleBatchResponse> ROLE_RESOLVE = new Method<>(
            "ACL.RoleResolve",
            PermissionRules.none(),
            RateClass.READ,
            Routing.<ACLRoleBatchGetRequest>read()
                    .inPrimary(
                            AclMethods::withoutTokens,
                            (request, primary) ->
                                    new ACLRoleBatchGetRequest(request.roleIds(), primary, request.options())),
            ACLRoleBatchGetRequestCodec.INSTANCE,
            ACLRoleBatchResponseCodec.INSTANCE);

    /** Reads a binding rule, if it exists. */
    public static final Method<ACLBindingRuleGetRequest, ACLBindingRuleResponse> BINDING_RULE_READ = new Method<>(
            "ACL.BindingRuleRead",
            PermissionRules.of(require(ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ACLBindingRuleGetRequestCodec.INSTANCE,
            ACLBindingRuleResponseCodec.INSTANCE);

    /** Creates or replaces a binding rule. */
    public static final Method<ACLBindingRuleSetRequest, ACLBindingRule> BINDING_RULE_SET = new Method<>(
            "ACL.BindingRuleSet",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.bindingrule.upsert"),
            Routing.write(),
            ACLBindingRuleSetRequestCodec.INSTANCE,
            ACLBindingRuleCodec.INSTANCE);

    /** Removes a binding rule. */
    public static final Method<ACLBindingRuleDeleteRequest, Boolean> BINDING_RULE_DELETE = new Method<>(
            "ACL.BindingRuleDelete",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.bindingrule.delete"),
            Routing.write(),
            ACLBindingRuleDeleteRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Lists binding rules, optionally filtered by auth method. */
    public static final Method<ACLBindingRuleListRequest, ACLBindingRuleListResponse> BINDING_RULE_LIST = new Method<>(
            "ACL.BindingRuleList",
            PermissionRules.of(require(ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ACLBindingRuleListRequestCodec.INSTANCE,
            ACLBindingRuleListResponseCodec.INSTANCE);

    /** Reads an auth method, if it exists. */
    public static final Method<ACLAuthMethodGetRequest, ACLAuthMethodResponse> AUTH_METHOD_READ = new Method<>(
            "ACL.AuthMethodRead",
            PermissionRules.of(require(ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ACLAuthMethodGetRequestCodec.INSTANCE,
            ACLAuthMethodResponseCodec.INSTANCE);

    /** Creates or replaces an auth method. */
    public static final Method<ACLAuthMethodSetRequest, ACLAuthMethod> AUTH_METHOD_SET = new Method<>(
            "ACL.AuthMethodSet",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.authmethod.upsert"),
            Routing.write(),
            ACLAuthMethodSetRequestCodec.INSTANCE,
            ACLAuthMethodCodec.INSTANCE);

    /** Deletes an auth method and the tokens created by its logins. */
    public static final Method<ACLAuthMethodDeleteRequest, Boolean> AUTH_METHOD_DELETE = new Method<>(
            "ACL.AuthMethodDelete",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.authmethod.delete"),
            Routing.write(),
            ACLAuthMethodDeleteRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Lists all auth methods without their configuration. */
    public static final Method<ACLAuthMethodListRequest, ACLAuthMethodListResponse> AUTH_METHOD_LIST = new Method<>(
            "ACL.AuthMethodList",
            PermissionRules.of(require(ACL, READ)),
            RateClass.READ,
            Routing.read(),
            ACLAuthMethodListRequestCodec.INSTANCE,
            ACLAuthMethodListResponseCodec.INSTANCE);

    /** Exchanges an external credential for a token. */
    public static final Method<ACLLoginRequest, ACLToken> LOGIN = new Method<>(
            "ACL.Login",
            PermissionRules.none(),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.login"),
            Routing.openWrite(ACLLoginRequest::datacenter),
            ACLLoginRequestCodec.INSTANCE,
            ACLTokenCodec.INSTANCE);

    /** Deletes the requesting token, which must come from a login. */
    public static final Method<ACLLogoutRequest, Boolean> LOGOUT = new Method<>(
            "ACL.Logout",
            PermissionRules.none(),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("acl.logout"),
            Routing.openWrite(ACLLogoutRequest::datacenter),
            ACLLogoutRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Checks the permissions of the requesting token. */
    public static final Method<RemoteACLAuthorizationRequest, List<ACLAuthorizationResponse>> AUTHORIZE = new Method<>(
            "ACL.Authorize",
            PermissionRules.none(),
            RateClass.READ,
            Routing.read(),
            RemoteACLAuthorizationRequestCodec.INSTANCE,
            Codecs.list(ACLAuthorizationResponseCodec.INSTANCE));

    /** Returns the status of ACL replication. */
    public static final Method<DCSpecificRequest, ACLReplicationStatus> REPLICATION_STATUS = new Method<>(
            "ACL.ReplicationStatus",
            PermissionRules.none(),
            RateClass.READ,
            Routing.openRead(),
            DCSpecificRequestCodec.INSTANCE,
            ACLReplicationStatusCodec.INSTANCE);

    private AclMethods() {}

    /** Policies and roles are written in the primary datacenter. */
    private static boolean always(Object request, boolean aclsEnabled, boolean storesTokens) {
        return aclsEnabled;
    }

    /** A datacenter that stores no tokens forwards token requests to the primary. */
    private static boolean withoutTokens(Object request, boolean aclsEnabled, boolean storesTokens) {
        return aclsEnabled && !storesTokens;
    }

    /** Excludes the primary's local tokens unless the request explicitly names that datacenter. */
    private static ACLTokenListRequest globalTokens(ACLTokenListRequest request, String primary) {
        return request.datacenter().equals(primary)
                ? request
                : ACLTokenListRequestBuilder.from(request)
                        .includeLocal(false)
                        .includeGlobal(true)
                        .datacenter(primary)
                        .build();
    }

    /** Returns a copy of the request addressed to another datacenter. */
    public static ACLTokenSetRequest withDatacenter(ACLTokenSetRequest request, String datacenter) {
        return new ACLTokenSetRequest(request.aclToken(), request.create(), datacenter, request.writeRequest());
    }

    /** Returns a copy of the request addressed to another datacenter. */
    public static ACLTokenDeleteRequest withDatacenter(ACLTokenDeleteRequest request, String datacenter) {
        return new ACLTokenDeleteRequest(request.tokenId(), datacenter, request.writeRequest());
    }

    /**
     * Knowing a token's secret is sufficient to read it. Only the method itself can report that the secret is unknown.
     */
    private static String readerToken(ACLTokenGetRequest request) {
        return isByAccessor(request) ? request.options().token() : "";
    }

    private static boolean isByAccessor(ACLTokenGetRequest request) {
        return request.tokenIdType().equals(ACLTokenGetRequest.ACCESSOR);
    }
}
