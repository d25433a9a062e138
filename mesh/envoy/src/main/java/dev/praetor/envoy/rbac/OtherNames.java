package dev.praetor.envoy.rbac;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds regular expressions for every service name except some. Pure.
 *
 * <p>Envoy's certificate matchers have no negation, and RE2 has no lookahead. So the expressions follow the excluded names
 * character by character, and match as soon as a name takes a turn that none of them takes, or ends where none ends.
 * Their size is linear in the total length of the names.
 */
final class OtherNames {
    /** Keeps each expression far below RE2's size limit. */
    private static final int MAX_CHARACTERS = 2048;

    /** Bounds the nesting. A name that has this many characters in common with an excluded one is excluded too. */
    private static final int MAX_DEPTH = 256;

    private OtherNames() {}

    /**
     * Returns expressions for the end of a SPIFFE ID, of which one matches exactly if the name is not excluded.
     *
     * @param excluded as they appear in certificates
     */
    static List<String> patterns(Collection<String> excluded) {
        return split("", excluded).map(pattern -> pattern + "[^/]*").toList();
    }

    /** @param names start with the prefix */
    private static Stream<String> split(String prefix, Collection<String> names) {
        if (names.stream().mapToLong(String::length).sum() <= MAX_CHARACTERS) {
            return Stream.of(Principals.quote(prefix) + tree(prefix.length(), names, true));
        }
        return Stream.concat(
                Stream.of(Principals.quote(prefix) + tree(prefix.length(), names, false)),
                branches(prefix.length(), names).entrySet().stream()
                        .filter(_ -> prefix.length() + 1 < MAX_DEPTH)
                        .flatMap(branch -> split(prefix + branch.getKey(), branch.getValue())));
    }

    private static String tree(int depth, Collection<String> names, boolean descend) {
        Map<String, List<String>> branches = branches(depth, names);
        StringJoiner turns = new StringJoiner("|", "(?:", ")");
        turns.add("[^/" + Principals.quote(String.join("", branches.keySet())).replace("-", "\\-") + "]");
        if (depth > 0 && names.stream().noneMatch(name -> name.length() == depth)) {
            turns.add("$");
        }
        if (descend && depth + 1 < MAX_DEPTH) {
            branches.forEach((next, rest) -> turns.add(Principals.quote(next) + tree(depth + 1, rest, true)));
        }
        return turns.toString();
    }

    private static Map<String, List<String>> branches(int depth, Collection<String> names) {
        return names.stream()
                .filter(name -> name.length() > depth)
                .collect(Collectors.groupingBy(
                        name -> name.substring(depth, depth + 1), TreeMap::new, Collectors.toList()));
    }
}
