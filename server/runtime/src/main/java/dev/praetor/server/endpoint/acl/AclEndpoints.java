package dev.praetor.server.endpoint.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLAuthMethodListResponse;
import dev.praetor.model.acl.ACLAuthMethodListStub;
import dev.praetor.model.acl.ACLAuthMethodResponse;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleListResponse;
import dev.praetor.model.acl.ACLBindingRuleResponse;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OidcMethods;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.replication.AclReplicationTracker;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.GetAclRow;
import dev.praetor.state.acl.ListAclRows;
import java.util.List;
import java.util.function.Function;

/** Registers the ACL RPC methods of a server that has ACLs enabled. */
final class AclEndpoints {

    private final ModuleRegistry registry;
    private final AclTools tools;
    private final Watches watches;
    private final AclReplicationTracker status;

    AclEndpoints(ModuleRegistry registry, AclTools tools, Watches watches, AclReplicationTracker status) {
        this.registry = registry;
        this.tools = tools;
        this.watches = watches;
        this.status = status;
    }

    void register(Validators validators, ResetFile resetFile, String datacenter) {
        Function<AclTools, Logins> logins = each -> new Logins(each, validators, new TokenWriter(each), datacenter);
        add(AclMethods.BOOTSTRAP, (request, caller) -> new Bootstrap(tools.by(caller), resetFile).call(request));
        addForLogins(
                AclMethods.LOGIN,
                (request, caller) -> logins.apply(tools.by(caller)).login(request));
        addForLogins(
                AclMethods.LOGOUT,
                (request, caller) -> logins.apply(tools.by(caller)).logout(request));
        addOidc(validators, logins);
        addTokens();
        addPolicies();
        addRoles();
        addSelfQueries();
        addBindingRules(caller -> new BindingRuleWriter(tools.by(caller), validators));
        addAuthMethods(caller -> new AuthMethodWriter(tools.by(caller), validators));
    }

    private <Q, R> void add(Method<Q, R> method, ServiceMethod<Q, R> service) {
        registry.method(method, unshared(service));
    }

    private void addOidc(Validators validators, Function<AclTools, Logins> logins) {
        PendingLogins pending = registry.leaderTask("oidc_logins", _ -> new PendingLogins(tools.clock()));
        OidcLogins oidc = new OidcLogins(tools, validators, logins.apply(tools), pending);
        addForLogins(OidcMethods.LIST, (_, _) -> oidc.list());
        addForLogins(OidcMethods.AUTH_URL, (request, _) -> oidc.start(request.auth()));
        addForLogins(
                OidcMethods.CALLBACK,
                (request, caller) -> new OidcLogins(tools, validators, logins.apply(tools.by(caller)), pending)
                        .complete(request.auth()));
    }

    /** Auth methods require token replication, because logins usually create local tokens. */
    private <Q, R> void addForLogins(Method<Q, R> method, ServiceMethod<Q, R> service) {
        registry.method(
                method,
                () -> tools.requireTokens("Token replication is required for auth methods to function"),
                unshared(service));
    }

    /** Responses do not share their encoding, because a token's visible fields depend on the caller. */
    private static <Q, R> ServiceMethod<Q, R> unshared(ServiceMethod<Q, R> service) {
        return (request, permissions) ->
                service.call(request, permissions).map(response -> Responses.unshared(response.value()));
    }

    private void addTokens() {
        TokenReads reads = new TokenReads(tools, watches);
        add(AclMethods.TOKEN_READ, reads::get);
        add(AclMethods.TOKEN_LIST, reads::list);
        add(AclMethods.TOKEN_BATCH_READ, reads::batch);
        add(
                AclMethods.TOKEN_SET,
                (request, caller) -> tools.by(caller)
                        .holding(
                                AclTables.TOKENS,
                                request.aclToken().accessorId(),
                                request,
                                held -> new TokenWriter(held).set(request, caller)));
        add(AclMethods.TOKEN_CLONE, (request, caller) -> new TokenWriter(tools.by(caller)).clone(request, caller));
        add(AclMethods.TOKEN_DELETE, (request, caller) -> new TokenWriter(tools.by(caller)).delete(request, caller));
    }

    private void addPolicies() {
        PolicyReads reads = new PolicyReads(watches);

        add(AclMethods.POLICY_READ, reads::get);
        add(AclMethods.POLICY_LIST, reads::list);
        add(AclMethods.POLICY_BATCH_READ, reads::batch);
        add(
                AclMethods.POLICY_SET,
                (request, caller) -> tools.by(caller)
                        .holding(
                                AclTables.POLICIES,
                                request.policy().id(),
                                request,
                                held -> new PolicyWriter(held).set(request, caller)));
        add(AclMethods.POLICY_DELETE, (request, caller) -> new PolicyWriter(tools.by(caller)).delete(request, caller));
    }

    private void addRoles() {
        RoleReads reads = new RoleReads(watches);

        add(AclMethods.ROLE_READ, reads::get);
        add(AclMethods.ROLE_LIST, reads::list);
        add(AclMethods.ROLE_BATCH_READ, reads::batch);
        add(
                AclMethods.ROLE_SET,
                (request, caller) -> tools.by(caller)
                        .holding(
                                AclTables.ROLES,
                                request.role().id(),
                                request,
                                held -> new RoleWriter(held).set(request, caller)));
        add(AclMethods.ROLE_DELETE, (request, caller) -> new RoleWriter(tools.by(caller)).delete(request, caller));
    }

    private void addSelfQueries() {
        CallerPermissions callerPermissions = new CallerPermissions(tools, watches.metaSource());
        add(AclMethods.POLICY_RESOLVE, (request, _) -> callerPermissions.policies(request));
        add(AclMethods.ROLE_RESOLVE, (request, _) -> callerPermissions.roles(request));
        add(AclMethods.AUTHORIZE, CallerPermissions::authorize);
        add(AclMethods.REPLICATION_STATUS, (_, _) -> Reply.of(Responses.unshared(status.status())));
    }

    private void addBindingRules(Function<Permissions, BindingRuleWriter> writer) {
        addForLogins(AclMethods.BINDING_RULE_READ, (request, permissions) -> {
            AclIds.require(request.bindingRuleId(), "binding rule");
            return watches.read(
                    Read.row(
                                    new GetAclRow<>(AclTables.BINDING_RULES, null, request.bindingRuleId()),
                                    ACLBindingRuleResponse::new)
                            .authorizedFor(permissions),
                    request.options());
        });
        addForLogins(AclMethods.BINDING_RULE_LIST, (request, permissions) -> {
            return watches.read(
                    Read.listing(
                                    new ListAclRows<>(AclTables.BINDING_RULES),
                                    new OfMethod(request.authMethod()),
                                    ACLBindingRuleListResponse::new)
                            .authorizedFor(permissions),
                    request.options());
        });
        addForLogins(
                AclMethods.BINDING_RULE_SET,
                (request, caller) -> writer.apply(caller).set(request, caller));
        addForLogins(
                AclMethods.BINDING_RULE_DELETE,
                (request, caller) -> writer.apply(caller).delete(request, caller));
    }

    private void addAuthMethods(Function<Permissions, AuthMethodWriter> writer) {
        addForLogins(AclMethods.AUTH_METHOD_READ, (request, permissions) -> {
            return watches.read(
                    Read.row(
                                    new GetAclRow<>(AclTables.AUTH_METHODS, null, request.authMethodName()),
                                    ACLAuthMethodResponse::new)
                            .authorizedFor(permissions),
                    request.options());
        });
        addForLogins(AclMethods.AUTH_METHOD_LIST, (request, permissions) -> {
            return watches.read(
                    Read.listing(
                                    new ListAclRows<>(AclTables.AUTH_METHODS),
                                    (methods, meta) -> new ACLAuthMethodListResponse(
                                            methods.stream()
                                                    .map(method -> new ACLAuthMethodListStub(
                                                            method.name(),
                                                            method.type(),
                                                            method.displayName(),
                                                            method.description(),
                                                            method.maxTokenTtl(),
                                                            method.tokenLocality(),
                                                            method.tokenNameFormat(),
                                                            method.raftIndex()))
                                                    .toList(),
                                            meta))
                            .authorizedFor(permissions),
                    request.options());
        });
        addForLogins(
                AclMethods.AUTH_METHOD_SET,
                (request, caller) -> writer.apply(caller).set(request, caller));
        addForLogins(
                AclMethods.AUTH_METHOD_DELETE,
                (request, caller) -> writer.apply(caller).delete(request, caller));
    }

    /** Selects the binding rules of an auth method, or all rules if the name is empty. */
    private record OfMethod(String method) implements ViewRule<List<ACLBindingRule>, List<ACLBindingRule>> {

        @Override
        public List<ACLBindingRule> apply(List<ACLBindingRule> rules) {
            return method.isEmpty()
                    ? rules
                    : rules.stream()
                            .filter(rule -> rule.authMethod().equalsIgnoreCase(method))
                            .toList();
        }
    }
}
