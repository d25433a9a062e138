package dev.praetor.interop.operations;

import java.util.LinkedHashMap;
import java.util.Map;

/** One operation on one node. As text, it is a line such as {@code set-health c1 id=service:a status=warning}. */
record Step(Kind kind, String node, Map<String, String> arguments) {

    Step(Kind kind, String node) {
        this(kind, node, Map.of());
    }

    static Step parse(String line) {
        String[] words = line.strip().split(" +", -1);
        Step step = new Step(Kind.parse(words[0]), words[1]);
        for (int i = 2; i < words.length; i++) {
            String[] argument = words[i].split("=", 2);
            step = step.with(argument[0], argument[1]);
        }
        return step;
    }

    Step with(String name, Object value) {
        Map<String, String> extended = new LinkedHashMap<>(arguments);
        extended.put(name, value.toString());
        return new Step(kind, node, extended);
    }

    /** Returns an argument, or an empty string. */
    String get(String name) {
        return arguments.getOrDefault(name, "");
    }

    boolean is(String name) {
        return Boolean.parseBoolean(get(name));
    }

    String id() {
        return get("id");
    }

    @Override
    public String toString() {
        StringBuilder line = new StringBuilder(kind + " " + node);
        arguments.forEach(
                (name, value) -> line.append(' ').append(name).append('=').append(value));
        return line.toString();
    }
}
