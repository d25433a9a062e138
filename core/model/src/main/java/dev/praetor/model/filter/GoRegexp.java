package dev.praetor.model.filter;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.task.DeepStack;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Go regular expression, matched in time linear in the input. It runs on RE2/J with Go's limits: 1,000 repetitions,
 * including nested ones, and 1,000 levels of parentheses. Thread-safe.
 *
 * <p>RE2/J recurses while it compiles and while it follows states that consume no input. Expressions that may recurse
 * deeply run on a {@link DeepStack}, so that no result depends on the caller's stack.
 */
public final class GoRegexp {

    /** The largest size, in states, that compiles on the caller's stack. */
    private static final int SHALLOW_SIZE = 256;

    /** The deepest recursion of the matcher that runs on the caller's stack; about 250 kB. */
    private static final int SHALLOW_DEPTH = 1_500;

    /**
     * RE2/J allocates room for all groups in each active state, even if it reports none. Expressions with more groups
     * than this are matched without capturing.
     */
    private static final int MAX_SEARCH_GROUPS = 8;

    private final String text;
    private final int size;
    private final int groupCount;
    private final boolean deep;
    private final Pattern searchPattern;

    /** The pattern with its groups. If it differs from {@link #searchPattern}, it is compiled again on first use. */
    private volatile @Nullable Pattern capturing;

    private GoRegexp(String text, Pattern pattern, boolean deep) {
        this.text = text;
        this.size = pattern.programSize();
        this.groupCount = pattern.groupCount();
        this.deep = deep;
        this.searchPattern =
                groupCount > MAX_SEARCH_GROUPS ? Pattern.compile(RegexpBounds.withoutCaptures(text)) : pattern;
        this.capturing = groupCount > MAX_SEARCH_GROUPS ? null : pattern;
    }

    /**
     * Compiles a pattern.
     *
     * @throws GoParseException {@code error parsing regexp: …}
     */
    public static GoRegexp compile(String text) {
        return compileWithin(text, RegexpBounds.MAX_ADDED);
    }

    /** Compiles a pattern whose repetitions and named classes may add up to {@code maxAdded} states. */
    static GoRegexp compileWithin(String text, int maxAdded) {
        long added = RegexpBounds.check(text, maxAdded);
        try {
            return text.length() + added > SHALLOW_SIZE
                    ? DeepStack.call(() -> compile(text, added))
                    : compile(text, added);
        } catch (PatternSyntaxException malformed) {
            throw new GoParseException(message(malformed.getDescription(), malformed.getPattern(), text));
        }
    }

    private static GoRegexp compile(String text, long added) {
        Pattern pattern = Pattern.compile(text);
        int depth = added > 0 ? pattern.programSize() : operatorStates(text);
        return new GoRegexp(text, pattern, depth > SHALLOW_DEPTH);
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
        return size;
    }

    /** The number of capturing groups. {@link #groups} needs memory in proportion to this times {@link #size}. */
    public int groupCount() {
        return groupCount;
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

    private Pattern capturing() {
        Pattern pattern = capturing;
        if (pattern == null) {
            pattern = DeepStack.call(() -> Pattern.compile(text));
            capturing = pattern;
        }
        return pattern;
    }

    private List<String> findGroups(String text) {
        Matcher matcher = capturing().matcher(text);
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

    /** Returns the index at which the first match starts, or -1. */
    public int indexIn(String text) {
        Matcher matcher = searchPattern.matcher(text);
        return (deep ? DeepStack.call(matcher::find) : matcher.find()) ? matcher.start() : -1;
    }

    /** Returns whether the pattern matches anywhere in a string. */
    public boolean isFoundIn(CharSequence text) {
        Matcher matcher = searchPattern.matcher(text);
        return deep ? DeepStack.call(matcher::find) : matcher.find();
    }
}
