package dev.praetor.model.acl.rule;

import dev.praetor.base.go.GoQuote;
import java.util.ArrayList;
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

    /**
     * Returns rules that might allow the access, narrowest first. For a key folder, the prefix rule comes first. A service
     * rule replaces both levels that a shorter prefix gave the service, so it comes with each pair of levels.
     */
    static List<String> candidates(AccessCheck check) {
        String level = check.access().text();
        if (!hasNames(check.resource())) {
            return List.of(text(check.resource(), true, "", level, ""));
        }
        boolean all = check.resource() == Resource.INTENTION && check.name().equals(ALL);
        String name = all ? "" : check.name();
        boolean directory = check.tree() || check.access() == Access.LIST || name.isEmpty() || name.endsWith("/");
        List<String> candidates = new ArrayList<>();
        for (boolean isPrefix : directory ? List.of(true, false) : List.of(false)) {
            if (check.resource() == Resource.SERVICE || check.resource() == Resource.INTENTION) {
                for (String intentions : List.of("", "write")) {
                    candidates.add(text(Resource.SERVICE, isPrefix, name, "read", intentions));
                    candidates.add(text(Resource.SERVICE, isPrefix, name, "write", intentions));
                }
            } else {
                candidates.add(text(check.resource(), isPrefix, name, level, ""));
            }
        }
        return List.copyOf(candidates);
    }
}
