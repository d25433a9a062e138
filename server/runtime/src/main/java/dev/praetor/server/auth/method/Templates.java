package dev.praetor.server.auth.method;

import org.jspecify.annotations.Nullable;

/** The policy templates available to binding rules. */
public interface Templates {

    boolean exists(String name);

    /**
     * Validates the variable of an existing template.
     *
     * @param variable the value of {@code name}; {@code null} if none was given
     * @return Consul's error message, or {@code null} if the variable is valid
     */
    @Nullable
    String error(String template, @Nullable String variable);
}
