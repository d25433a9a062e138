package dev.praetor.server.endpoint.acl;

import dev.praetor.model.acl.rule.PolicyTemplate;
import dev.praetor.model.acl.rule.SyntheticPolicies;
import dev.praetor.server.auth.method.Templates;
import org.jspecify.annotations.Nullable;

/** Exposes the policy templates to binding rules. */
enum PolicyTemplates implements Templates {
    INSTANCE;

    @Override
    public boolean exists(String name) {
        return PolicyTemplate.of(name) != null;
    }

    @Override
    public @Nullable String error(String template, @Nullable String variable) {
        PolicyTemplate found = PolicyTemplate.of(template);
        return found == null ? null : SyntheticPolicies.validationError(found, variable);
    }
}
