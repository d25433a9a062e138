package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The form body of an AWS request, whose {@code Action} field names the operation. Only fields known to be safe are
 * allowed.
 *
 * @param fields the values by name
 */
record ActionForm(Map<String, List<String>> fields) {

    private static final String ACTION = "Action";

    /**
     * Parses a form.
     *
     * @param actions the allowed actions
     * @param names the other allowed fields
     * @throws MethodException with Consul's message
     */
    static ActionForm parse(String body, List<String> actions, Set<String> names) throws MethodException {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        for (String pair : body.split("&", -1)) {
            if (pair.indexOf(';') >= 0) {
                throw new MethodException("invalid semicolon separator in query");
            }
            if (!pair.isEmpty()) {
                String[] nameAndValue = pair.split("=", 2);
                String value = nameAndValue.length < 2 ? "" : unescape(nameAndValue[1]);
                fields.computeIfAbsent(unescape(nameAndValue[0]), name -> new ArrayList<>())
                        .add(value);
            }
        }
        List<String> action = fields.getOrDefault(ACTION, List.of(""));
        if (action.getFirst().isEmpty()) {
            throw new MethodException("missing field \"Action\"");
        }
        for (String name : fields.keySet()) {
            if (!name.equals(ACTION) && !names.contains(name)) {
                throw new MethodException("unexpected field " + GoQuote.quote(name));
            }
        }
        if (action.size() > 1 || !actions.contains(action.getFirst())) {
            throw new MethodException("unexpected value Action=" + GoText.of(action));
        }
        return new ActionForm(fields);
    }

    private static String unescape(String text) throws MethodException {
        for (int at = text.indexOf('%'); at >= 0; at = text.indexOf('%', at + 1)) {
            String escape = text.substring(at, Math.min(text.length(), at + 3));
            if (!escape.matches("%[0-9a-fA-F]{2}")) {
                throw new MethodException("invalid URL escape " + GoQuote.quote(escape));
            }
        }
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    String action() {
        return fields.getOrDefault(ACTION, List.of("")).getFirst();
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }
}
