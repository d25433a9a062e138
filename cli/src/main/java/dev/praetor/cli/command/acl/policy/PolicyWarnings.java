package dev.praetor.cli.command.acl.policy;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.acl.rule.RuleSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Warns about the rules of a written policy that have no effect. */
final class PolicyWarnings {

    private PolicyWarnings() {}

    /**
     * Prints to standard error, which leaves the policy on standard output readable by scripts.
     *
     * @param source the value of {@code -rules}
     */
    static void print(Terminal terminal, String source, Map<String, @Nullable Object> policy) {
        if (policy.get("Rules") instanceof String rules) {
            if (rules.isBlank() && source.startsWith("@")) {
                terminal.error()
                        .println("Warning: the file " + GoQuote.quote(source.substring(1))
                                + " is empty, so the policy has no rules");
            }
            RuleSet.warningsOf(rules).forEach(warning -> terminal.error().println("Warning: " + warning));
        }
    }
}
