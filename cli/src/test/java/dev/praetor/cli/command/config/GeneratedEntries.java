package dev.praetor.cli.command.config;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.format.Fields;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Generates valid config entries from {@code entry-templates.json}, which has one template per kind. A member is
 * dropped at random unless its key ends in {@code !}, and values that begin with {@code $} are filled in. Not
 * thread-safe.
 */
final class GeneratedEntries {

    private static final List<String> FRAGMENTS = List.of(
            "a", "Z", "007", " ", "é", "日本", "😀", "\"", "\\", "/", "\n", "\t", "<&>", "#", "//", "{", "}", "=", "true",
            "${a}");

    private final Random random;
    private final Map<String, String> fixed;
    private final Map<String, Object> templates;
    private int count;

    /**
     * Creates a generator.
     *
     * @param fixed values for additional placeholders
     */
    GeneratedEntries(long seed, Map<String, String> fixed) throws IOException {
        this.random = new Random(seed);
        this.fixed = fixed;
        try (InputStream in = GeneratedEntries.class.getResourceAsStream("entry-templates.json")) {
            this.templates = Fields.object(JsonTree.parse(in.readAllBytes()));
        }
    }

    Set<String> kinds() {
        return templates.keySet();
    }

    /** @param density the probability that an optional member is kept */
    Map<String, Object> next(String kind, double density) {
        Map<String, Object> template = new LinkedHashMap<>();
        template.put("Kind!", kind);
        if (!kind.equals("mesh")) {
            template.put("Name!", "entry-" + count++);
        }
        template.putAll(Fields.object(templates.get(kind)));
        if (template.containsKey("UpstreamConfig") && density < 0.6) {
            // UpstreamConfig and Destination are mutually exclusive.
            template.remove("UpstreamConfig");
            template.put(
                    "Destination",
                    new TreeMap<>(Map.of("Addresses!", List.of("db.example.com"), "Port!", new JsonNumber("443"))));
        }
        template.put("Meta", Map.of("owner", "$text"));
        return Fields.object(fill(template, density));
    }

    private Object fill(Object template, double density) {
        return switch (template) {
            case Map<?, ?> members -> {
                Map<String, Object> filled = new LinkedHashMap<>();
                Fields.object(members).forEach((key, value) -> {
                    if (key.endsWith("!") || random.nextDouble() < density) {
                        filled.put(key.replace("!", ""), fill(value, density));
                    }
                });
                yield filled;
            }
            case List<?> list -> list.stream().map(each -> fill(each, density)).toList();
            case String text
            when text.equals("$text") ->
                "t"
                        + random.ints(random.nextInt(5), 0, FRAGMENTS.size())
                                .mapToObj(FRAGMENTS::get)
                                .collect(Collectors.joining());
            case String text
            when text.equals("$number") -> new JsonNumber(Integer.toString(1 + random.nextInt(100_000)));
            case String text when text.equals("$nanos") -> new JsonNumber((1 + random.nextInt(600)) + "000000000");
            case String text
            when text.equals("$line") -> fill("$text", density).toString().replace("\n", "");
            case String text -> fixed.getOrDefault(text, text);
            default -> template;
        };
    }
}
