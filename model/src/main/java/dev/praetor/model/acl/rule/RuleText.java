package dev.praetor.model.acl.rule;

import dev.praetor.base.go.GoQuote;
import java.util.List;

/** Formats rules in policy syntax. Pure. */
final class RuleText {

    private static final String ALL = "*";

    private RuleText() {}

    /** Quotes a string so that HCL parses it back unchanged. */
    static String quoted(String text) {
        return GoQuote.quote(text).replace("${", "\\x24{");
    }

    /**
     * Formats a rule.
     *
     * @param all the enclosing rule set, needed because an intention rule is written inside its service rule
     */
    static String of(Rule rule, RuleSet all) {
        if (rule.resource() != Resource.INTENTION) {
            return text(
                    rule.resource(), rule.isPrefix(), rule.name(), rule.level().text(), "");
        }
        String serviceLevel = all.rules().stream()
                .filter(each -> each.resource() == Resource.SERVICE
                        && each.isPrefix() == rule.isPrefix()
                        && each.name().equals(rule.name()))
                .map(each -> each.level().text())
                .reduce("", (_, last) -> last);
        return text(
                Resource.SERVICE,
                rule.isPrefix(),
                rule.name(),
                serviceLevel,
                rule.level().text());
    }

    private static String text(Resource resource, boolean isPrefix, String name, String level, String intentions) {
        if (!hasNames(resource)) {
            return resource.text() + " = \"" + level + "\"";
        }
        return resource.text() + (isPrefix ? "_prefix " : " ") + quoted(name) + " { policy = \"" + level + "\""
                + (intentions.isEmpty() ? "" : " intentions = \"" + intentions + "\"") + " }";
    }

    private static boolean hasNames(Resource resource) {
        return switch (resource) {
            case ACL, KEYRING, MESH, OPERATOR, PEERING -> false;
            case AGENT, EVENT, INTENTION, KEY, NODE, QUERY, SERVICE, SESSION -> true;
        };
    }

    /** Returns rules that might allow the access, narrowest first. For a key folder, the prefix rule comes first. */
    static List<String> candidates(AccessCheck check) {
        String level = check.access().text();
        if (!hasNames(check.resource())) {
            return List.of(text(check.resource(), true, "", level, ""));
        }
        if (check.resource() == Resource.INTENTION) {
            boolean all = check.name().equals(ALL);
            return List.of(text(
                    Resource.SERVICE,
                    all,
                    all ? "" : check.name(),
                    "read",
                    check.access() == Access.READ ? "" : level));
        }
        String exact = text(check.resource(), false, check.name(), level, "");
        String prefix = text(check.resource(), true, check.name(), level, "");
        boolean directory = check.tree()
                || check.access() == Access.LIST
                || check.name().isEmpty()
                || check.name().endsWith("/");
        return directory ? List.of(prefix, exact) : List.of(exact);
    }
}
