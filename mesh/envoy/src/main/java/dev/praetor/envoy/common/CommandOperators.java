package dev.praetor.envoy.common;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Envoy's substitutions in header values and access logs, such as {@code %REQ(x-id)%}, from {@code operators.txt}. */
public final class CommandOperators {
    private static final Pattern SUBSTITUTION = Pattern.compile("%%|%([A-Z0-9_]++)((?:\\(.*?\\))?(?::[0-9]++)?)%");
    private static final Map<String, Pattern> ARGUMENTS = load();

    private CommandOperators() {}

    /**
     * Checks a format, or every string in a tree of formats. The error omits it, because it may be a credential.
     *
     * @throws UnavailableException if Envoy would reject it
     */
    public static void require(String subject, @Nullable Object format) {
        switch (format) {
            case String text -> requireText(subject, text);
            case Message object -> require(subject, object.fields());
            case Map<?, ?> object ->
                object.forEach(
                        (key, member) -> require(subject + "[" + GoQuote.quote(String.valueOf(key)) + "]", member));
            case List<?> list -> list.forEach(element -> require(subject, element));
            case null, default -> {}
        }
    }

    private static void requireText(String subject, String format) {
        int offset = firstInvalid(format);
        if (offset >= 0) {
            throw UnavailableException.failed(subject + " has a % at offset " + offset
                    + " that starts no valid Envoy command operator; write %% for a percent sign");
        }
    }

    /** Returns the offset of the first percent sign that Envoy would reject, or -1. */
    private static int firstInvalid(String value) {
        Matcher matcher = SUBSTITUTION.matcher(value);
        for (int at = value.indexOf('%'); at >= 0; at = value.indexOf('%', matcher.end())) {
            if (!matcher.region(at, value.length()).lookingAt()) {
                return at;
            }
            if (matcher.group(1) != null) {
                Pattern arguments = ARGUMENTS.get(matcher.group(1));
                if (arguments == null || !arguments.matcher(matcher.group(2)).matches()) {
                    return at;
                }
            }
        }
        return -1;
    }

    private static Map<String, Pattern> load() {
        try (InputStream in = Objects.requireNonNull(CommandOperators.class.getResourceAsStream("operators.txt"))) {
            Map<String, Pattern> operators = new HashMap<>();
            for (String block : new String(in.readAllBytes(), StandardCharsets.US_ASCII).split("\n\n", -1)) {
                if (!block.startsWith("#")) {
                    List<String> words = List.of(block.strip().split("\\s+", -1));
                    Pattern arguments = Pattern.compile(words.getFirst());
                    words.stream().skip(1).forEach(name -> operators.put(name, arguments));
                }
            }
            return Map.copyOf(operators);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
