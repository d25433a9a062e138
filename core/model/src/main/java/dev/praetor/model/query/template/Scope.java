package dev.praetor.model.query.template;

import java.util.List;
import java.util.Map;

/** The variable bindings of one rendering, and the amount of text that they have inserted. Not thread-safe. */
final class Scope {

    static final List<String> VARIABLES = List.of("name.full", "name.prefix", "name.suffix", "agent.segment");

    /** The only function. Returns a capturing group by number, or an empty string if there is no such group. */
    static final String MATCH = "match";

    private final Map<String, String> variables;
    private final List<String> groups;
    private long inserted;

    /**
     * @param groups the regular expression's whole match followed by its groups; empty if it did not match
     */
    Scope(Map<String, String> variables, List<String> groups) {
        this.variables = variables;
        this.groups = groups;
    }

    String variable(String name) {
        return insert(variables.getOrDefault(name, ""));
    }

    String group(long number) {
        return insert(number >= 0 && number < groups.size() ? groups.get((int) number) : "");
    }

    private String insert(String text) {
        inserted += text.length();
        TemplateLimits.checkInserted(inserted);
        return text;
    }
}
