package dev.praetor.agent.http.page;

import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Renders the subset of Go templates that the index.html of Consul's web UI uses: values ({@code {{.Name}}}),
 * conditionals ({@code {{if .Name}}}), lists ({@code {{range .Name}}} with {@code {{.}}}) and all values as JSON
 * ({@code {{jsonEncode .}}}). Anything else in double braces is left alone, because a custom UI may use it. Immutable.
 */
final class ConsulTemplate {

    private static final Pattern ACTION = Pattern.compile(
            "\\{\\{ *(?:(?:if|range) +\\.(?<condition>\\w+)|(?<end>end)|(?<all>jsonEncode +\\.)|\\.(?<value>\\w*))"
                    + " *}}");

    /** A block between an action and its {@code end}. */
    private record Block(boolean visible, Object item) {}

    private final Map<String, Object> values;

    /**
     * @param values strings, booleans, maps and single-string lists, by name
     */
    ConsulTemplate(Map<String, Object> values) {
        this.values = values;
    }

    /**
     * @param html the template decoded as ISO 8859-1; the result uses the same representation
     */
    String render(String html) {
        StringBuilder out = new StringBuilder(html.length());
        Deque<Block> parts = new ArrayDeque<>();
        parts.push(new Block(true, ""));
        Matcher action = ACTION.matcher(html);
        int from = 0;
        while (action.find()) {
            Block part = parts.element();
            if (part.visible()) {
                out.append(html, from, action.start()).append(expand(action, part.item()));
            }
            from = action.end();
            String condition = action.group("condition");
            if (condition != null) {
                Object value = values.get(condition);
                parts.push(new Block(
                        part.visible() && isPresent(value), value instanceof List<?> list ? list.getFirst() : ""));
            } else if (action.group("end") != null && parts.size() > 1) {
                parts.pop();
            }
        }
        return out.append(html, from, html.length()).toString();
    }

    private String expand(Matcher action, Object item) {
        if (action.group("all") != null) {
            JsonWriter json = new JsonWriter();
            json.any(values);
            return new String(JsonWriter.indent(json.toByteArray(), "  "), StandardCharsets.ISO_8859_1);
        }
        String name = action.group("value");
        if (name == null) {
            return "";
        }
        return IndexHtml.asBytes(String.valueOf(name.isEmpty() ? item : values.getOrDefault(name, "")));
    }

    private static boolean isPresent(@Nullable Object value) {
        return value != null && !value.equals(false) && !value.equals("");
    }
}
