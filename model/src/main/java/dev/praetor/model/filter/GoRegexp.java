package dev.praetor.model.filter;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.task.DeepStack;
import java.util.ArrayList;
import java.util.List;

/**
 * A Go regular expression, matched in time linear in the input. It runs on RE2/J with Go's limits: 1,000 repetitions,
 * including nested ones, and 1,000 levels of parentheses. Immutable.
 *
 * <p>RE2/J recurses while it compiles and while it follows states that consume no input. Expressions that may recurse
 * deeply run on a {@link DeepStack}, so that no result depends on the caller's stack.
 */
public final class GoRegexp {

    /** The largest size, in states, that compiles on the caller's stack. */
    private static final int SHALLOW_SIZE = 256;

    /** The deepest recursion of the matcher that runs on the caller's stack; about 250 kB. */
    private static final int SHALLOW_DEPTH = 1_500;

    private final Pattern pattern;
    private final boolean deep;

    private GoRegexp(Pattern pattern, boolean deep) {
        this.pattern = pattern;
        this.deep = deep;
    }

    /**
     * Compiles a pattern.
     *
     * @throws GoParseException {@code error parsing regexp: …}
     */
    public static GoRegexp compile(String text) {
        long added = RegexpBounds.check(text);
        try {
            Pattern pattern = text.length() + added > SHALLOW_SIZE
                    ? DeepStack.call(() -> Pattern.compile(text))
                    : Pattern.compile(text);
            int depth = added > 0 ? pattern.programSize() : operatorStates(text);
            return new GoRegexp(pattern, depth > SHALLOW_DEPTH);
        } catch (PatternSyntaxException malformed) {
            throw new GoParseException(message(malformed.getDescription(), malformed.getPattern(), text));
        }
    }

    /** An upper bound on the states that consume no input, for an expression without counted repetitions. */
    private static int operatorStates(String text) {
        return text.chars()
                .map(character -> switch (character) {
                    case '|', '^', '$', '\\' -> 1;
                    case '(', ')', '?', '*', '+', '{' -> 2;
                    default -> 0;
                })
                .sum();
    }

    /** The number of states of the compiled expression. */
    public int size() {
        return pattern.programSize();
    }

    /** The number of capturing groups. {@link #groups} needs memory in proportion to this times {@link #size}. */
    public int groupCount() {
        return pattern.groupCount();
    }

    /** Translates RE2/J's errors to Go's wording. */
    private static String message(String description, String part, String text) {
        if (description.startsWith("regexp/syntax: internal error")) {
            return "error parsing regexp: unexpected ): `" + text + "`";
        }
        return "error parsing regexp: " + description + ": `" + part + "`";
    }

    /**
     * Returns the first match followed by its groups, with empty strings for unmatched groups, or an empty list if
     * there is no match.
     */
    public List<String> groups(String text) {
        return deep ? DeepStack.call(() -> findGroups(text)) : findGroups(text);
    }

    private List<String> findGroups(String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.find()) {
            return List.of();
        }
        List<String> groups = new ArrayList<>();
        for (int number = 0; number <= matcher.groupCount(); number++) {
            String group = matcher.group(number);
            groups.add(group == null ? "" : group);
        }
        return List.copyOf(groups);
    }

    /** Returns whether the pattern matches anywhere in a string. */
    public boolean isFoundIn(String text) {
        Matcher matcher = pattern.matcher(text);
        return deep ? DeepStack.call(matcher::find) : matcher.find();
    }
}
