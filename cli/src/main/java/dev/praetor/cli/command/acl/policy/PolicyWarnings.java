package dev.praetor.cli.command.acl.policy;

import dev.praetor.cli.Terminal;
import dev.praetor.model.acl.rule.RuleSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Warns about the rules of a written policy that have no effect. */
final class PolicyWarnings {

    private PolicyWarnings() {}

    /** Prints to standard error, which leaves the policy on standard output readable by scripts. */
    static void print(Terminal terminal, Map<String, @Nullable Object> policy) {
        if (policy.get("Rules") instanceof String rules) {
            RuleSet.warningsOf(rules).forEach(warning -> terminal.error().println("Warning: " + warning));
        }
    }
}
