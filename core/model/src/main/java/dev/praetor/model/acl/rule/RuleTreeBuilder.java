package dev.praetor.model.acl.rule;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds a {@link RuleTree} from the rules for one resource. Redundant rules are dropped, so equal permissions produce
 * equal trees. Not thread-safe.
 */
final class RuleTreeBuilder {

    private final Map<String, Level> exact = new HashMap<>();
    private final Map<String, Level> prefixes = new HashMap<>();

    private record Name(String text, byte[] bytes) {

        static Name of(String text) {
            return new Name(text, text.getBytes(StandardCharsets.UTF_8));
        }
    }

    void add(boolean isPrefix, String name, Level level) {
        (isPrefix ? prefixes : exact).merge(name, level, Level::mergedWith);
    }

    boolean isEmpty() {
        return exact.isEmpty() && prefixes.isEmpty();
    }

    /**
     * Derives intention rules from service rules, for services without an explicit intention rule (semantics.md 11.3).
     */
    void addIntentions(RuleTreeBuilder services) {
        services.exact.forEach((name, level) -> exact.putIfAbsent(name, intentionLevel(level)));
        services.prefixes.forEach((name, level) -> prefixes.putIfAbsent(name, intentionLevel(level)));
    }

    private static Level intentionLevel(Level serviceLevel) {
        return serviceLevel == Level.DENY ? Level.DENY : Level.READ;
    }

    /**
     * Builds the tree.
     *
     * @param defaultLevel the level of names without a rule
     */
    RuleTree build(Level defaultLevel) {
        return isEmpty() ? RuleTree.of(defaultLevel) : RuleTreeLayout.tree(nonRedundant(defaultLevel), defaultLevel);
    }

    /** Returns the names whose levels differ from those inherited from the next shorter prefix, in byte order. */
    private List<NameLevels> nonRedundant(Level defaultLevel) {
        List<NameLevels> needed = new ArrayList<>();
        Deque<NameLevels> ancestors = new ArrayDeque<>();
        ancestors.addLast(new NameLevels(new byte[0], defaultLevel, defaultLevel));
        for (Name name : sortedNames()) {
            while (!ancestors.getLast().isPrefixOf(name.bytes())) {
                ancestors.removeLast();
            }
            Level inherited = ancestors.getLast().beyond();
            Level beyond = prefixes.getOrDefault(name.text(), inherited);
            Level at = exact.getOrDefault(name.text(), beyond);
            if (at != inherited || beyond != inherited) {
                NameLevels levels = new NameLevels(name.bytes(), at, beyond);
                needed.add(levels);
                ancestors.addLast(levels);
            }
        }
        return needed;
    }

    private List<Name> sortedNames() {
        Set<String> names = new HashSet<>(exact.keySet());
        names.addAll(prefixes.keySet());
        return names.stream()
                .map(Name::of)
                .sorted(Comparator.comparing(Name::bytes, Arrays::compareUnsigned))
                .toList();
    }
}
