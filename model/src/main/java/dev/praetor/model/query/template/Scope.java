package dev.praetor.model.query.template;

import java.util.List;
import java.util.Map;

/** What the names in expressions stand for during one rendering, and how much text they have inserted. Owned by the rendering thread. */
final class Scope {

    /** The variables that there are. */
    static final List<String> VARIABLES = List.of("name.full", "name.prefix", "name.suffix", "agent.segment");

    /** The only function: a group of the match by its number, empty for one that there is not. */
    static final String MATCH = "match";

    private final Map<String, String> variables;
    private final List<String> groups;
    private long inserted;

    /** @param groups what the regular expression of the template found: the whole match, then its groups; empty when it does not match */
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
