package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.filter.FilterException;
import dev.praetor.model.filter.Selectors;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Validates binding rules and evaluates them against an identity (semantics.md 11.11). Pure. */
public final class Bindings {

    private static final String TEMPLATED_POLICY = "templated-policy";

    /** The placeholder for every variable during validation. */
    private static final String ANY_VALUE = "fake";

    private Bindings() {}

    /**
     * Validates a rule before it is stored.
     *
     * @param emptyIdentity the fields of the rule's auth method ({@link AuthMethod#emptyIdentity})
     * @throws MethodException with Consul's complete message (http-api.md row 18)
     */
    public static void check(BindingRule rule, Identity emptyIdentity, Templates templates) throws MethodException {
        try {
            Filter.compile(rule.selector(), SelectorNames.of(emptyIdentity));
        } catch (FilterException e) {
            throw new MethodException("invalid Binding Rule: Selector is invalid: " + e.message());
        }
        if (rule.bindType().isEmpty()) {
            throw new MethodException("Invalid Binding Rule: no BindType is set");
        }
        if (rule.bindName().isEmpty()) {
            throw new MethodException("Invalid Binding Rule: no BindName is set");
        }
        if (rule.variable() != null && !rule.bindType().equals(TEMPLATED_POLICY)) {
            throw new MethodException(
                    "invalid Binding Rule: BindVars cannot be set when bind type is not templated-policy.");
        }
        try {
            Map<String, String> values = new TreeMap<>(emptyIdentity.projected());
            values.replaceAll((name, empty) -> ANY_VALUE);
            new GrantCollector(values, templates).add(rule);
        } catch (MethodException e) {
            String type = isKnown(rule.bindType())
                    ? "failed to validate bindType " + GoQuote.quote(rule.bindType()) + ": "
                    : "";
            throw new MethodException("Invalid Binding Rule: invalid BindName or BindVars: " + type + e.text());
        }
    }

    /**
     * Checks that a stored rule uses only the syntax that Praetor supports. Unlike {@link #check}, this allows a variable
     * that the auth method no longer maps, which fails in Consul too.
     */
    public static void checkSyntax(BindingRule rule, Identity emptyIdentity) throws MethodException {
        try {
            Filter.compile(rule.selector(), SelectorNames.of(emptyIdentity));
        } catch (FilterException e) {
            throw new MethodException("invalid Selector: " + e.message());
        }
        if (!isKnown(rule.bindType())) {
            throw new MethodException("unknown BindType " + GoQuote.quote(rule.bindType()));
        }
        try {
            Interpolation.checkSyntax(rule.bindName());
            Interpolation.checkSyntax(rule.variable() == null ? "" : rule.variable());
        } catch (MethodException e) {
            throw new MethodException("unsupported expression in BindName or BindVars: " + e.text());
        }
    }

    private static boolean isKnown(String bindType) {
        return Set.of("service", "node", "role", "policy", TEMPLATED_POLICY).contains(bindType);
    }

    /**
     * Returns the grants that an auth method's rules give to an identity.
     *
     * @throws MethodException with Consul's message if a rule produces an invalid name, in which case nothing is
     *     granted
     */
    public static Grants of(List<BindingRule> rules, Identity identity, Templates templates) throws MethodException {
        Selectors<Identity> selectors = SelectorNames.of(identity);
        GrantCollector collector = new GrantCollector(identity.projected(), templates);
        for (BindingRule rule : rules) {
            if (selects(rule.selector(), selectors, identity)) {
                collector.add(rule);
            }
        }
        return collector.grants();
    }

    /** A selector that is no longer valid for the auth method matches nothing. */
    private static boolean selects(String selector, Selectors<Identity> selectors, Identity identity) {
        try {
            return Filter.compile(selector, selectors).test(identity);
        } catch (FilterException e) {
            return false;
        }
    }

    /** Accumulates grants. Not thread-safe. */
    private static final class GrantCollector {

        private final Map<String, String> values;
        private final Templates templates;
        private final Set<String> services = new LinkedHashSet<>();
        private final Set<String> nodes = new LinkedHashSet<>();
        private final Set<String> roles = new LinkedHashSet<>();
        private final Set<String> policies = new LinkedHashSet<>();
        private final Set<Grants.TemplatedPolicy> templatedPolicies = new LinkedHashSet<>();

        GrantCollector(Map<String, String> values, Templates templates) {
            this.values = values;
            this.templates = templates;
        }

        void add(BindingRule rule) throws MethodException {
            switch (rule.bindType()) {
                case "service" -> services.add(name(rule));
                case "node" -> nodes.add(name(rule));
                case "role" -> roles.add(name(rule));
                case "policy" -> policies.add(name(rule));
                case TEMPLATED_POLICY -> templatedPolicies.add(templatedPolicy(rule));
                default ->
                    throw new MethodException(
                            "invalid Binding Rule: unknown BindType " + GoQuote.quote(rule.bindType()));
            }
        }

        private String name(BindingRule rule) throws MethodException {
            String name;
            try {
                name = Interpolation.of(rule.bindName(), values);
            } catch (MethodException e) {
                throw new MethodException("error interpreting template: " + e.text());
            }
            boolean valid = switch (rule.bindType()) {
                case "role" -> BindName.isRole(name);
                case "policy" -> BindName.isPolicy(name);
                default -> BindName.isIdentity(name);
            };
            if (!valid) {
                throw new MethodException("invalid bind name: " + GoQuote.quote(name));
            }
            return name;
        }

        private Grants.TemplatedPolicy templatedPolicy(BindingRule rule) throws MethodException {
            String template = rule.bindName();
            if (!templates.exists(template)) {
                throw new MethodException(
                        "Bind name for templated-policy bind type does not match existing template name: " + template);
            }
            String variable = variable(rule.variable());
            String error = templates.error(template, variable);
            if (error != null) {
                throw new MethodException("templated policy failed validation: " + error);
            }
            return new Grants.TemplatedPolicy(template, variable);
        }

        private @Nullable String variable(@Nullable String text) throws MethodException {
            try {
                return text == null ? null : Interpolation.of(text, values);
            } catch (MethodException e) {
                throw new MethodException("failed to interpret templated policy variables: " + e.text());
            }
        }

        Grants grants() {
            return new Grants(
                    List.copyOf(services),
                    List.copyOf(nodes),
                    List.copyOf(roles),
                    List.copyOf(policies),
                    List.copyOf(templatedPolicies));
        }
    }
}
