package dev.praetor.interop.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates rules over a few names with common prefixes, so that many rules overlap. Not thread-safe. */
final class RandomPolicies {

    private static final List<String> NAMED =
            List.of("agent", "event", "key", "key", "node", "query", "service", "service", "service", "session");
    private static final List<String> PARTS = List.of("a", "b", "web", "/", "é", "-");
    private static final List<String> LEVELS = List.of("read", "write", "deny", "list");

    private final Random random;
    private final List<String> unnamedResources;

    /**
     * Creates a generator.
     *
     * @param unnamedResources the resources that take no name
     */
    RandomPolicies(Random random, List<String> unnamedResources) {
        this.random = random;
        this.unnamedResources = unnamedResources;
    }

    /** Returns the rules of up to three policies. */
    List<String> next() {
        List<String> policies = new ArrayList<>();
        for (int count = random.nextInt(4); count > 0; count--) {
            StringBuilder rules = new StringBuilder();
            for (int blocks = random.nextInt(20); blocks > 0; blocks--) {
                rules.append(block());
            }
            for (String resource : unnamedResources) {
                if (random.nextInt(4) == 0) {
                    rules.append(resource).append(" = \"").append(level(3)).append("\"\n");
                }
            }
            policies.add(rules.toString());
        }
        return policies;
    }

    private String block() {
        String resource = NAMED.get(random.nextInt(NAMED.size()));
        String policy = level(resource.equals("key") ? 4 : 3);
        String intentions =
                resource.equals("service") && random.nextBoolean() ? " intentions = \"" + level(3) + "\"" : "";
        return "%s%s \"%s\" { policy = \"%s\"%s }\n"
                .formatted(resource, random.nextBoolean() ? "_prefix" : "", name(), policy, intentions);
    }

    private String level(int bound) {
        return LEVELS.get(random.nextInt(bound));
    }

    /** Returns a name that is likely to match a rule. */
    String name() {
        StringBuilder name = new StringBuilder();
        for (int parts = random.nextInt(4); parts > 0; parts--) {
            name.append(PARTS.get(random.nextInt(PARTS.size())));
        }
        return name.toString();
    }
}
