package dev.praetor.model.acl.rule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** A reference model for {@link Authorizer} that keeps policies as lists of rules and scans them all. */
record NaiveAuthorizer(List<List<Line>> policies, boolean allowByDefault) {

    /** The names used by random rules, and some others. */
    static final List<String> NAMES = names();

    private static final List<Resource> NAMED = List.of(
            Resource.AGENT,
            Resource.EVENT,
            Resource.KEY,
            Resource.NODE,
            Resource.QUERY,
            Resource.SERVICE,
            Resource.SESSION);
    private static final List<Resource> NAMELESS =
            List.of(Resource.ACL, Resource.KEYRING, Resource.MESH, Resource.OPERATOR, Resource.PEERING);

    /** A rule in policy syntax; {@code intentions} may be empty. */
    record Line(Resource resource, boolean isPrefix, String name, String policy, String intentions) {

        String text() {
            if (NAMELESS.contains(resource)) {
                return resource.text() + " = \"" + policy + "\"\n";
            }
            return resource.text() + (isPrefix ? "_prefix" : "") + " \"" + name + "\" { policy = \"" + policy + "\""
                    + (intentions.isEmpty() ? "" : " intentions = \"" + intentions + "\"") + " }\n";
        }
    }

    /** All names of up to four letters; rules use only up to three, and not the last letter. */
    private static List<String> names() {
        List<String> names = new ArrayList<>(List.of(""));
        for (int index = 0; index < names.size(); index++) {
            if (names.get(index).codePointCount(0, names.get(index).length()) < 4) {
                for (String letter : List.of("a", "é", "z")) {
                    names.add(names.get(index) + letter);
                }
            }
        }
        return names;
    }

    static NaiveAuthorizer random(Random random) {
        List<List<Line>> policies = new ArrayList<>();
        for (int policy = random.nextInt(4); policy > 0; policy--) {
            List<Line> lines = new ArrayList<>();
            for (int line = random.nextInt(8); line > 0; line--) {
                lines.add(randomLine(random));
            }
            // A resource without names can have only one rule in a policy.
            for (Resource resource : NAMELESS) {
                if (random.nextInt(6) == 0) {
                    lines.add(new Line(resource, true, "", level(random, false), ""));
                }
            }
            policies.add(lines);
        }
        return new NaiveAuthorizer(policies, random.nextBoolean());
    }

    private static Line randomLine(Random random) {
        Resource resource = NAMED.get(random.nextInt(NAMED.size()));
        StringBuilder name = new StringBuilder();
        for (int length = random.nextInt(4); length > 0; length--) {
            name.append(random.nextBoolean() ? "a" : "é");
        }
        boolean hasIntentions = resource == Resource.SERVICE && random.nextInt(3) == 0;
        return new Line(
                resource,
                random.nextBoolean(),
                name.toString(),
                level(random, resource == Resource.KEY),
                hasIntentions ? level(random, false) : "");
    }

    private static String level(Random random, boolean mayBeList) {
        List<String> levels = List.of("deny", "read", "write", "list");
        return levels.get(random.nextInt(mayBeList ? 4 : 3));
    }

    List<String> ruleSources() {
        return policies.stream()
                .map(lines -> lines.stream().map(Line::text).collect(Collectors.joining()))
                .toList();
    }

    boolean allows(Resource resource, Access access, String name) {
        String policy = policy(resource, name);
        return switch (access) {
            case READ -> !policy.equals("deny");
            case LIST -> policy.equals("list") || policy.equals("write");
            case WRITE -> policy.equals("write");
        };
    }

    private String policy(Resource resource, String name) {
        List<Line> lines = policies.stream()
                .flatMap(List::stream)
                .filter(line -> line.resource() == (resource == Resource.INTENTION ? Resource.SERVICE : resource))
                .filter(line -> line.isPrefix() ? name.startsWith(line.name()) : name.equals(line.name()))
                .toList();
        if (lines.isEmpty()) {
            if (resource == Resource.MESH || resource == Resource.PEERING) {
                return policy(Resource.OPERATOR, name);
            }
            return allowByDefault && resource != Resource.ACL ? "write" : "deny";
        }
        // An exact rule ranks highest, then the longest prefix.
        Line nearest = lines.stream()
                .max(Comparator.comparing((Line line) -> !line.isPrefix())
                        .thenComparingInt(line -> line.name().length()))
                .orElseThrow();
        List<Line> same = lines.stream()
                .filter(line ->
                        line.isPrefix() == nearest.isPrefix() && line.name().equals(nearest.name()))
                .toList();
        if (resource != Resource.INTENTION) {
            return merged(same.stream().map(Line::policy).toList());
        }
        List<String> intentions = same.stream()
                .map(Line::intentions)
                .filter(text -> !text.isEmpty())
                .toList();
        if (!intentions.isEmpty()) {
            return merged(intentions);
        }
        return merged(same.stream().map(Line::policy).toList()).equals("deny") ? "deny" : "read";
    }

    private static String merged(List<String> policies) {
        for (String strongest : List.of("deny", "write", "list")) {
            if (policies.contains(strongest)) {
                return strongest;
            }
        }
        return "read";
    }
}
