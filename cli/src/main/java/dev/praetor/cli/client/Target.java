package dev.praetor.cli.client;

import dev.praetor.base.go.GoDuration;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A request path and query, escaped like Go's {@code net/url}. Not thread-safe. */
public final class Target {

    private static final String NAME_SAFE_CHARS = "$&+,:;=@-_.~";
    private static final String PATH_SAFE_CHARS = NAME_SAFE_CHARS + "/";
    private static final String QUERY_SAFE_CHARS = "-_.~";

    private final StringBuilder path = new StringBuilder();
    private final Map<String, List<String>> query = new TreeMap<>();

    /**
     * Creates a target for a path.
     *
     * @param path unescaped, with a leading slash
     */
    public Target(String path) {
        this(path, "");
    }

    /**
     * Creates a target whose last segment is a user-supplied name. The name is escaped so that slashes and dots in it
     * reach the agent unchanged.
     *
     * @param path unescaped, with leading and trailing slashes
     */
    public Target(String path, String name) {
        String separator = "";
        for (String part : path.split("/", -1)) {
            this.path.append(separator);
            // Escape ".." so that it is not resolved: deleting "a/.." would otherwise delete everything.
            escape(this.path, part, part.equals("..") ? "" : PATH_SAFE_CHARS, false);
            separator = "/";
        }
        escape(this.path, name, name.equals(".") || name.equals("..") ? "" : NAME_SAFE_CHARS, false);
    }

    /** Sets a parameter; an empty value is kept. */
    public Target with(String name, String value) {
        query.put(name, new ArrayList<>(List.of(value)));
        return this;
    }

    /** Sets a parameter unless its value is empty. */
    public Target withIfSet(String name, String value) {
        return value.isEmpty() ? this : with(name, value);
    }

    /** Adds another value for a parameter. */
    public Target add(String name, String value) {
        query.computeIfAbsent(name, key -> new ArrayList<>()).add(value);
        return this;
    }

    /** Returns how long the agent may hold this request as a blocking query, without its jitter. */
    Duration blockingTime() {
        if (!query.containsKey("index") && !query.containsKey("hash")) {
            return Duration.ZERO;
        }
        return GoDuration.parse(query.getOrDefault("wait", List.of("5m")).getFirst());
    }

    @Override
    public String toString() {
        StringBuilder out = new StringBuilder(path);
        char separator = '?';
        for (Map.Entry<String, List<String>> parameter : query.entrySet()) {
            for (String value : parameter.getValue()) {
                escape(out.append(separator), parameter.getKey(), QUERY_SAFE_CHARS, true);
                escape(out.append('='), value, QUERY_SAFE_CHARS, true);
                separator = '&';
            }
        }
        return out.toString();
    }

    private static void escape(StringBuilder out, String text, String safeChars, boolean spaceAsPlus) {
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xff);
            if ((c >= 'a' && c <= 'z')
                    || (c >= 'A' && c <= 'Z')
                    || (c >= '0' && c <= '9')
                    || safeChars.indexOf(c) >= 0) {
                out.append(c);
            } else if (spaceAsPlus && c == ' ') {
                out.append('+');
            } else {
                out.append('%').append(Character.toUpperCase(Character.forDigit(c >> 4, 16)));
                out.append(Character.toUpperCase(Character.forDigit(c & 15, 16)));
            }
        }
    }
}
