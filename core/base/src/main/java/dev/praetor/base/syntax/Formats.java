package dev.praetor.base.syntax;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.TextDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the format of a file or key: by the last pattern that matches its name, or else by extension. Immutable. */
public final class Formats {

    public static final Formats BY_EXTENSION = new Formats(List.of());

    /** Such as {@code DEBUG} or {@code application/json}. */
    private static final Pattern WORD = Pattern.compile("[\\w./+-]++\\s*+");

    private record Choice(String prefix, NamePattern pattern, Syntax syntax) {}

    private final List<Choice> choices;

    private Formats(List<Choice> choices) {
        this.choices = choices;
    }

    /**
     * Parses choices of the form {@code PATTERN=FORMAT}.
     *
     * @throws IllegalArgumentException naming the first invalid choice
     */
    public static Formats parse(List<String> choices) {
        return BY_EXTENSION.with("", choices);
    }

    /** Adds choices that take precedence. Their patterns match the part of a name after a prefix. */
    public Formats with(String prefix, List<String> more) {
        return new Formats(Stream.concat(choices.stream(), more.stream().map(text -> choice(prefix, text)))
                .toList());
    }

    private static Choice choice(String prefix, String text) {
        int equals = text.lastIndexOf('=');
        if (equals <= 0) {
            throw new IllegalArgumentException(GoQuote.quote(text) + " is not PATTERN=FORMAT, such as \"data=yaml\"");
        }
        String pattern = text.substring(0, equals);
        Syntax syntax = Syntax.named(text.substring(equals + 1));
        try {
            return new Choice(prefix, NamePattern.of(pattern), syntax);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the pattern " + GoQuote.quote(pattern) + " is malformed: " + e.getMessage(), e);
        }
    }

    /** Returns {@code null} if the format is unknown, and {@link Syntax#NONE} if a pattern turns the check off. */
    public @Nullable Syntax of(String name) {
        Syntax chosen = chosen(name);
        return chosen == null ? Syntax.of(name) : chosen;
    }

    private @Nullable Syntax chosen(String name) {
        if (name.endsWith("/")) {
            // A folder key holds no document.
            return null;
        }
        for (Choice choice : choices.reversed()) {
            if (name.startsWith(choice.prefix())
                    && choice.pattern().matches(name.substring(choice.prefix().length()))) {
                return choice.syntax();
            }
        }
        return null;
    }

    /** {@linkplain Syntax#check(byte[]) Checks} a value. Returns {@code null} if it is valid or has no format. */
    public @Nullable SyntaxError check(String name, byte[] value) {
        Syntax syntax = of(name);
        SyntaxError error = syntax == null ? null : syntax.check(value);
        return error != null && chosen(name) == null && isSingleProperty(name, error.syntax(), value) ? null : error;
    }

    /**
     * Returns whether the name is a dotted property name that only happens to end like a file, as {@code
     * logging.level.org.json} does. Accepting a word under any name would let {@code undefined} into {@code flags.json}.
     * For XML, one dot is enough, because of names such as {@code logging/level/javax.xml}.
     */
    private static boolean isSingleProperty(String name, Syntax syntax, byte[] value) {
        int firstDot = name.indexOf('.', name.lastIndexOf('/') + 1);
        return (syntax == Syntax.XML || firstDot < name.lastIndexOf('.'))
                && WORD.matcher(new String(TextDecoder.withoutMark(value), StandardCharsets.UTF_8))
                        .matches();
    }
}
