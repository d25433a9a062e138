package dev.praetor.server.auth.method;

import org.jspecify.annotations.Nullable;

/**
 * A binding rule of an auth method.
 *
 * @param selector selects the identities that it applies to; empty for all
 * @param bindType {@code service}, {@code node}, {@code role}, {@code policy} or {@code templated-policy}
 * @param bindName the name to bind, which may contain {@code ${…}}
 * @param variable {@code BindVars.Name}, for templated policies only; {@code null} without {@code BindVars}
 */
public record BindingRule(
        String selector,
        String bindType,
        String bindName,
        @Nullable String variable) {}
