package dev.praetor.server.auth.method;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The distinct names that binding rules grant to a login. The caller must skip roles and policies that do not exist.
 *
 * @param services names of service identities
 * @param nodes names of node identities
 */
public record Grants(
        List<String> services,
        List<String> nodes,
        List<String> roles,
        List<String> policies,
        List<TemplatedPolicy> templatedPolicies) {

    /**
     * A templated policy.
     *
     * @param variable the value of the template's {@code name} variable; {@code null} if there is none
     */
    public record TemplatedPolicy(String template, @Nullable String variable) {}
}
