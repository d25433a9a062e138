package dev.praetor.bench.sweep;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Rows that share their agents and data, and the macros that they use. The macro {@code setup} starts and fills the agents.
 *
 * @param macros steps by name
 */
record RowTable(List<Row> rows, Map<String, List<Step>> macros) {

    /** Reads a resource, together with the macros in {@code common.txt}. */
    static RowTable load(String name) throws IOException {
        return parse(resource("common") + resource(name));
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = RowTable.class.getResourceAsStream(name + ".txt")) {
            if (in == null) {
                throw new IOException("there is no table " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** @throws IllegalArgumentException if a line is invalid */
    static RowTable parse(String text) {
        RowTable table = new RowTable(new ArrayList<>(), new HashMap<>());
        // A line that is indented twice continues the previous one.
        String joined = text.replaceAll("(?m)^#.*\n", "").replaceAll("\n {4,}", " ");
        for (String block : joined.strip().split("\n+(?=\\S)", -1)) {
            table.add(block.lines().map(String::strip).toList());
        }
        return table;
    }

    private void add(List<String> lines) {
        List<String> columns = List.of(lines.getFirst().split(" \\| ", -1));
        boolean isMacro = columns.size() == 1;
        List<Step> steps = new ArrayList<>();
        Set<Row.Flag> flags = EnumSet.noneOf(Row.Flag.class);
        for (String option : columns.subList(Math.min(2, columns.size()), columns.size())) {
            if (macros.containsKey(option)) {
                steps.add(Step.parse("before USE " + option, false));
            } else {
                flags.add(Row.Flag.valueOf(option.toUpperCase(Locale.ROOT).replace(' ', '_')));
            }
        }
        lines.stream().skip(1).forEach(line -> steps.add(Step.parse(line, isMacro)));
        for (Step step : steps) {
            if (step.verb() == Step.Verb.USE && !macros.containsKey(step.argument())) {
                throw new IllegalArgumentException("unknown macro: " + step.argument());
            }
        }
        if (isMacro) {
            macros.put(columns.getFirst(), steps);
        } else {
            List<String> calls = List.of(columns.get(1).split(" ", -1));
            rows.add(new Row(
                    columns.getFirst(),
                    Integer.parseInt(calls.getFirst()),
                    Integer.parseInt(calls.getLast()),
                    flags,
                    steps));
        }
    }

    List<Step> macro(String name) {
        return macros.getOrDefault(name, List.of());
    }
}
