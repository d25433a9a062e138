package dev.praetor.server.auth.method;

import org.jspecify.annotations.Nullable;

/** Two templates with Consul's variable rules: one requires a name and the other takes none. */
final class FewTemplates implements Templates {

    @Override
    public boolean exists(String name) {
        return name.equals("builtin/service") || name.equals("builtin/dns");
    }

    @Override
    public @Nullable String error(String template, @Nullable String variable) {
        if (template.equals("builtin/dns")) {
            return null;
        }
        if (variable == null) {
            return "1 error occurred:\n\t* Invalid type. Expected: object, given: null\n\n";
        }
        return BindName.isIdentity(variable) ? null : "service identity \"" + variable + "\" has an invalid name";
    }
}
