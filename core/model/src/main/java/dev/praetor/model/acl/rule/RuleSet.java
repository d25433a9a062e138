package dev.praetor.model.acl.rule;

import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.MemoryLimitException;
import java.util.List;

/** The rules of one policy. Immutable. */
public final class RuleSet {

    private static final long PARSING_BYTES_PER_CHARACTER = 32;

    private final List<Rule> rules;
    private final List<String> warnings;
    private final String ignoredRestriction;
    private final boolean mixedCase;

    RuleSet(List<Rule> rules, List<String> warnings, String ignoredRestriction, boolean mixedCase) {
        this.ignoredRestriction = ignoredRestriction;
        this.mixedCase = mixedCase;
        this.warnings = warnings;
        this.rules = List.copyOf(rules);
    }

    /**
     * Parses policy rules in HCL or JSON (semantics.md 11.1). Resources, keys and levels are case-insensitive. Anything
     * unknown is ignored with a warning.
     *
     * @throws RulesException with Consul's message, starting at {@code Failed to parse ACL rules: …} or {@code Invalid
     *     … policy: …}
     */
    public static RuleSet parse(String rules) throws RulesException {
        RulesReader.requireWellFormed(rules);
        return RulesReader.read(rules);
    }

    /**
     * Like {@link #parse}, for the rules of a stored policy, which any release of Consul may have accepted. The last
     * value of a repeated key wins, and of rules with a missing comma, brace or value, the part that Consul reads applies.
     */
    public static RuleSet parseStored(String rules) throws RulesException {
        return RulesReader.read(rules);
    }

    /** Returns whether a level that applies is not in lowercase. Consul ranks such a level below all others. */
    public boolean hasMixedCaseLevel() {
        return mixedCase;
    }

    /**
     * Checks that the heap has room for parsing rules that come from a request.
     *
     * @throws MemoryLimitException if it does not
     */
    public static void requireHeadroom(String rules) {
        Headroom.PROCESS.require(PARSING_BYTES_PER_CHARACTER * rules.length(), "parsing the rules");
    }

    /** The {@link #warnings} of a policy's rules; none if they are invalid or too large for this process to parse. */
    public static List<String> warningsOf(String rules) {
        try {
            requireHeadroom(rules);
            return parse(rules).warnings();
        } catch (RulesException | MemoryLimitException unreadable) {
            return List.of();
        }
    }

    /** The {@link #ignoredRestriction} of a stored policy; empty if its rules are invalid or too large to parse. */
    public static String ignoredRestrictionOf(String rules) {
        try {
            requireHeadroom(rules);
            return parseStored(rules).ignoredRestriction();
        } catch (RulesException | MemoryLimitException unreadable) {
            return "";
        }
    }

    /**
     * Returns warnings about parts that are accepted but have no effect, such as a misspelled rule. Each is one line of
     * ASCII.
     */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns the first of the warnings whose part would restrict access if it applied, or an empty string. */
    public String ignoredRestriction() {
        return ignoredRestriction;
    }

    /** Estimates the heap usage, for caches that are bounded in bytes. */
    public long retainedBytes() {
        return 64
                + rules.stream()
                        .mapToLong(rule -> 80 + 2L * rule.name().length())
                        .sum();
    }

    /** Returns the rules in no particular order. A name may occur more than once. */
    List<Rule> rules() {
        return rules;
    }
}
