package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.catalog.EnvoyExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates Envoy extensions. Their arguments are validated later, when they are applied to a proxy. */
final class ExtensionRules {

    private static final Set<String> BUILT_IN = Set.of(
            "builtin/aws/lambda",
            "builtin/ext-authz",
            "builtin/lua",
            "builtin/otel-access-logging",
            "builtin/property-override",
            "builtin/wasm");

    private static final Pattern CONSTRAINT =
            Pattern.compile("\\s*+(?:=|!=|>|<|>=|<=|~>)?\\s*+v?[0-9]+(?:\\.[0-9]+)*+(?:[-+][0-9A-Za-z.+~-]+)?\\s*");

    private ExtensionRules() {}

    static List<String> errors(@Nullable List<EnvoyExtension> extensions) {
        List<String> errors = new ArrayList<>();
        List<EnvoyExtension> configured = orEmpty(extensions);
        for (int index = 0; index < configured.size(); index++) {
            String error = validate(configured.get(index));
            if (!error.isEmpty()) {
                errors.add("invalid EnvoyExtensions[" + index + "]" + error);
            }
        }
        return errors;
    }

    private static String validate(EnvoyExtension extension) {
        String name = extension.name();
        if (name.isEmpty()) {
            return ": Name is required";
        }
        String envoy = validateConstraints(extension.envoyVersion());
        if (!envoy.isEmpty()) {
            return ".EnvoyVersion: " + envoy;
        }
        String consul = validateConstraints(extension.consulVersion());
        if (!consul.isEmpty()) {
            return ".ConsulVersion: " + consul;
        }
        if (name.equals("builtin/ext-proc")) {
            return "[" + name + "]: external processing requires Consul Enterprise";
        }
        return BUILT_IN.contains(name)
                ? ""
                : "[" + name + "]: name " + GoQuote.quote(name) + " is not a built-in extension";
    }

    private static String validateConstraints(String constraints) {
        if (constraints.isEmpty()) {
            return "";
        }
        for (String constraint : constraints.split(",", -1)) {
            if (!CONSTRAINT.matcher(constraint).matches()) {
                return "Malformed constraint: " + constraint;
            }
        }
        return "";
    }
}
