package dev.praetor.server.stored;

import static dev.praetor.base.Lists.orEmpty;
import static dev.praetor.server.stored.Problems.subject;

import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLTemplatedPolicy;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.rule.PolicyTemplate;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.server.auth.method.AuthMethods;
import dev.praetor.server.auth.method.BindingRule;
import dev.praetor.server.auth.method.Bindings;
import dev.praetor.server.auth.method.Identity;
import dev.praetor.server.auth.method.MethodException;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks policies, tokens, roles, auth methods and binding rules. Pure. */
final class AclObjects {
    /** Grants access only to the experimental resource API, which Consul has since removed. */
    private static final String WORKLOAD_IDENTITY = "builtin/workload-identity";

    private static final String UPDATE_POLICY = "Correct the rules with: consul acl policy update";

    private AclObjects() {}

    static void policy(ACLPolicy policy, Problems problems) {
        String subject = subject("policy", policy.name());
        RuleSet.requireHeadroom(policy.rules());
        try {
            RuleSet rules = RuleSet.parseStored(policy.rules());
            if (!rules.ignoredRestriction().isEmpty()) {
                problems.warn(subject, "a restriction has no effect: " + rules.ignoredRestriction(), UPDATE_POLICY);
            }
            if (rules.hasMixedCaseLevel()) {
                problems.warn(
                        subject,
                        "a level is not in lowercase; with other rules for the same name, it may allow less than in"
                                + " Consul",
                        UPDATE_POLICY);
            }
        } catch (RulesException invalid) {
            if (invalid.isOverLimit()) {
                problems.block(subject, invalid.message(), UPDATE_POLICY);
            } else {
                problems.warn(subject, "its tokens fail, as in Consul: " + invalid.message(), UPDATE_POLICY);
            }
        }
    }

    static void token(ACLToken token, Problems problems) {
        if (token.accessorId().isEmpty()) {
            problems.warn(
                    "a legacy token without an AccessorID",
                    "it has lost its rules, as in Consul since 1.13",
                    "Give its users a new token");
        }
        templates("token", token.accessorId(), token.templatedPolicies(), problems);
    }

    static void role(ACLRole role, Problems problems) {
        templates("role", role.name(), role.templatedPolicies(), problems);
    }

    private static void templates(
            String kind, String name, @Nullable List<ACLTemplatedPolicy> used, Problems problems) {
        for (ACLTemplatedPolicy policy : orEmpty(used)) {
            template(kind, name, policy.templateName(), problems);
        }
    }

    private static void template(String kind, String name, String template, Problems problems) {
        if (PolicyTemplate.of(template) != null) {
            return;
        }
        String reason = subject("unknown templated policy", template);
        String fix = "Replace the templated policy with an ordinary one";
        if (template.equals(WORKLOAD_IDENTITY)) {
            problems.warn(subject(kind, name), reason, fix);
        } else {
            problems.block(subject(kind, name), reason, fix);
        }
    }

    /** Checks the auth methods, and the binding rules of those that work. */
    static void logins(StateReader state, Problems problems) {
        Map<String, Identity> identities = new HashMap<>();
        StoredObjects.forEach(state, AclTables.AUTH_METHODS, method -> method(method, identities, problems));
        StoredObjects.forEach(state, AclTables.BINDING_RULES, rule -> {
            Identity identity = identities.get(Names.lower(rule.authMethod()));
            if (identity != null) {
                rule(rule, identity, problems);
            }
        });
    }

    private static void method(ACLAuthMethod method, Map<String, Identity> identities, Problems problems) {
        try {
            identities.put(
                    Names.lower(method.name()),
                    AuthMethods.emptyIdentity(method.type(), Objects.requireNonNullElse(method.config(), Map.of())));
        } catch (MethodException invalid) {
            // The details after a colon may quote a credential.
            problems.block(
                    subject("auth method", method.name()),
                    Problems.withoutValues(invalid.text()).split(":", 2)[0],
                    "Correct the auth method with: consul acl auth-method update");
        }
    }

    private static void rule(ACLBindingRule rule, Identity identity, Problems problems) {
        String variable = rule.bindVars() == null ? null : rule.bindVars().name();
        try {
            Bindings.checkSyntax(
                    new BindingRule(rule.selector(), rule.bindType(), rule.bindName(), variable), identity);
        } catch (MethodException unsupported) {
            problems.block(
                    subject("binding rule", rule.id()),
                    unsupported.text(),
                    "Use only variable names in ${...}, and simple selectors: consul acl binding-rule update");
        }
        if (rule.bindType().equals("templated-policy")) {
            template("binding rule", rule.id(), rule.bindName(), problems);
        }
    }
}
