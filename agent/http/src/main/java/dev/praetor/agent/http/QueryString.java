package dev.praetor.agent.http;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Query parameters, parsed like Go's {@code url.ParseQuery}. Immutable. */
final class QueryString implements Parameters {
    static final QueryString NONE = new QueryString(List.of());

    /** The maximum number of parameters in a request. */
    static final int MAX_PARAMETERS = 10_000;

    private record Parameter(String name, byte[] value) {
        String text() {
            return new String(value, StandardCharsets.UTF_8);
        }
    }

    private final List<Parameter> parameters;

    private QueryString(List<Parameter> parameters) {
        this.parameters = parameters;
    }

    /**
     * Parses a query string.
     *
     * @return {@code null} if it contains a malformed escape or a semicolon
     */
    static @Nullable QueryString parse(String query) {
        if (query.isEmpty()) {
            return NONE;
        }
        List<Parameter> parameters = new ArrayList<>(2);
        int start = 0;
        while (start <= query.length()) {
            int end = query.indexOf('&', start);
            if (end < 0) {
                end = query.length();
            }
            if (end > start) {
                Parameter parameter = parameter(query.substring(start, end));
                if (parameter == null) {
                    return null;
                }
                parameters.add(parameter);
            }
            start = end + 1;
        }
        return new QueryString(parameters);
    }

    /** Whether a query string has more than {@link #MAX_PARAMETERS}. Allocates nothing. */
    static boolean hasTooManyParameters(String query) {
        if (query.length() <= 2 * MAX_PARAMETERS) {
            return false;
        }
        int count = 0;
        for (int i = 0; i < query.length(); i++) {
            if (query.charAt(i) != '&' && (i == 0 || query.charAt(i - 1) == '&')) {
                count++;
            }
        }
        return count > MAX_PARAMETERS;
    }

    int count() {
        return parameters.size();
    }

    private static @Nullable Parameter parameter(String text) {
        if (text.indexOf(';') >= 0) {
            return null;
        }
        int equals = text.indexOf('=');
        byte[] name = RequestTarget.unescape(equals < 0 ? text : text.substring(0, equals), true);
        byte[] value = RequestTarget.unescape(equals < 0 ? "" : text.substring(equals + 1), true);
        return name == null || value == null ? null : new Parameter(new String(name, StandardCharsets.UTF_8), value);
    }

    @Override
    public @Nullable String first(String name) {
        Parameter parameter = find(name);
        return parameter == null ? null : parameter.text();
    }

    @Override
    public byte @Nullable [] firstBytes(String name) {
        Parameter parameter = find(name);
        return parameter == null ? null : parameter.value();
    }

    @Override
    public boolean has(String name) {
        return find(name) != null;
    }

    private @Nullable Parameter find(String name) {
        for (Parameter parameter : parameters) {
            if (parameter.name().equals(name)) {
                return parameter;
            }
        }
        return null;
    }

    @Override
    public List<String> all(String name) {
        List<String> values = new ArrayList<>(2);
        for (Parameter parameter : parameters) {
            if (parameter.name().equals(name)) {
                values.add(parameter.text());
            }
        }
        return values;
    }

    @Override
    public boolean isEmpty() {
        return parameters.isEmpty();
    }

    @Override
    public QueryString without(String name) {
        return new QueryString(
                parameters.stream().filter(each -> !each.name().equals(name)).toList());
    }

    /** Returns a copy with one more parameter, which has no value. */
    QueryString withFlag(String name) {
        List<Parameter> extended = new ArrayList<>(parameters);
        extended.add(new Parameter(name, new byte[0]));
        return new QueryString(extended);
    }

    @Override
    public String encode() {
        List<Parameter> sorted = new ArrayList<>(parameters);
        sorted.sort(Comparator.comparing(Parameter::name));
        StringBuilder out = new StringBuilder();
        for (Parameter parameter : sorted) {
            out.append(out.isEmpty() ? "" : "&")
                    .append(RequestTarget.escapeQuery(parameter.name().getBytes(StandardCharsets.UTF_8)))
                    .append('=')
                    .append(RequestTarget.escapeQuery(parameter.value()));
        }
        return out.toString();
    }
}
