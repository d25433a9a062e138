package dev.praetor.model.filter;

import dev.praetor.base.go.GoParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Enforces Go's limits on regular expressions, which RE2/J lacks. Without them, a few characters could require millions
 * of states or unbounded stack. Parses just enough syntax to count, and must split the pattern into atoms exactly as
 * RE2/J does, or a repetition could be charged to the wrong atom. Each instance checks one pattern.
 *
 * <p>RE2/J uses about 50 bytes per state and one state per character. {@link #MAX_ADDED} limits the states that
 * repetitions and named classes add to that.
 */
final class RegexpBounds {

    /** RE2/J compiles a long alternation in quadratic time. This many characters take 50 ms. */
    private static final int MAX_LENGTH = 32 * 1024;

    private static final int MAX_REPEAT = 1000;
    private static final int MAX_NESTING = 1000;
    static final int MAX_ADDED = 4000;
    /** The memory of a class such as {@code \pL}, expressed in states. */
    private static final int NAMED_CLASS_STATES = 50;

    /** RE2/J folds the case of a range one code point at a time, within these bounds. */
    private static final int FIRST_FOLDED = 0x41;

    private static final int LAST_FOLDED = 0x1044f;
    private static final int MAX_FOLDED = 1 << 20;
    private static final int FOLDED_PER_STATE = 256;

    /**
     * RE2/J cannot fold these historic Cyrillic letters, because its tables predate them.
     */
    private static final int FIRST_UNFOLDABLE = 0x1c80;

    private static final int LAST_UNFOLDABLE = 0x1c88;

    /** The value of an escape that stands for a class or an assertion. */
    private static final int NO_CHARACTER = -1;

    /** Upper bounds on RE2's instructions for a class such as {@code \pL}, and for one range of a class. */
    private static final int NAMED_CLASS_INSTRUCTIONS = 2000;

    private static final int ASCII_RANGE_INSTRUCTIONS = 4;
    private static final int UNICODE_RANGE_INSTRUCTIONS = 40;

    /** Each further named class in the same brackets adds little, because RE2 merges their ranges. */
    private static final int MERGED_CLASS_INSTRUCTIONS = 250;

    private final String text;
    private final int maxAdded;

    /** RE2's instructions for all character classes so far, and for those before the last atom. */
    private long classInstructions;

    private long classInstructionsBefore;
    /** The enclosing groups. */
    private final Deque<Group> groups = new ArrayDeque<>();

    /** The highest repeat count within the current group. */
    private long groupRepeats = 1;
    /** The states of the current group so far. */
    private long states;
    /** The states of the last atom. */
    private long lastStates;
    /** The states added by repetitions and named classes. */
    private long added;
    /** The highest repeat count within the last atom. */
    private long lastAtomRepeats = 1;

    /** The position of each capturing group's opening parenthesis. */
    private final List<Integer> captures = new ArrayList<>();

    private boolean ignoresCase;
    private long folded;
    private int at;

    private record Group(long repeated, long states, boolean ignoresCase, long classInstructions) {}

    private RegexpBounds(String text, int maxAdded) {
        this.maxAdded = maxAdded;
        this.text = text;
    }

    /**
     * Returns the number of states that repetitions and named classes add beyond the expression's literal size, with
     * case folding converted to states.
     *
     * @throws GoParseException when the expression exceeds a bound
     */
    static long check(String text) {
        return check(text, MAX_ADDED);
    }

    static long check(String text, int maxAdded) {
        if (text.length() > MAX_LENGTH) {
            throw new GoParseException("error parsing regexp: expression too long: " + text.length()
                    + " characters, at most " + MAX_LENGTH);
        }
        RegexpBounds bounds = new RegexpBounds(text, maxAdded);
        bounds.check();
        return bounds.added + bounds.folded / FOLDED_PER_STATE;
    }

    /**
     * Estimates the instructions that RE2 needs for the character classes of a valid expression. Unlike RE2/J, it
     * expands each class into byte ranges, again for each repetition.
     */
    static long classInstructions(String text) {
        RegexpBounds bounds = new RegexpBounds(text, Integer.MAX_VALUE);
        bounds.check();
        return bounds.classInstructions;
    }

    /**
     * Rewrites every capturing group of a valid expression as a non-capturing group, which matches the same strings.
     */
    static String withoutCaptures(String text) {
        RegexpBounds bounds = new RegexpBounds(text, Integer.MAX_VALUE);
        bounds.check();
        StringBuilder rewritten = new StringBuilder();
        int copied = 0;
        for (int open : bounds.captures) {
            rewritten.append(text, copied, open).append("(?:");
            copied = text.startsWith("(?", open) ? text.indexOf('>', open) + 1 : open + 1;
        }
        return rewritten.append(text, copied, text.length()).toString();
    }

    private void check() {
        while (at < text.length()) {
            char next = text.charAt(at);
            switch (next) {
                case '\\' -> escape();
                case '[' -> characterClass();
                case '(' -> open();
                case ')' -> close();
                case '{' -> repeat();
                case '?', '*', '+' -> at++;
                default -> literal(character());
            }
        }
    }

    private void atom(int end) {
        lastAtomRepeats = 1;
        lastStates = 1;
        classInstructionsBefore = classInstructions;
        states++;
        at = end;
    }

    private void add(long more) {
        states += more;
        lastStates += more;
        added += more;
        if (added > maxAdded) {
            throw tooLarge();
        }
    }

    private void literal(int character) {
        fold(character, character);
        atom(at);
    }

    private void escape() {
        if (text.startsWith("\\Q", at)) {
            quoted();
        } else if (isNamedClass()) {
            boolean braces = text.startsWith("{", at + 2);
            character();
            atom(at);
            add(NAMED_CLASS_STATES);
            classInstructions += NAMED_CLASS_INSTRUCTIONS;
            // Repetitions share the ranges of a class, so charging them again is only a precaution.
            lastStates = braces ? 1 : lastStates;
        } else {
            literal(character());
        }
    }

    private void quoted() {
        int end = text.indexOf("\\E", at + 2);
        int last = end < 0 ? text.length() : end;
        at += 2;
        while (at < last) {
            literal(text.charAt(at++));
        }
        at = last + 2;
    }

    private boolean isNamedClass() {
        return text.startsWith("\\p", at) || text.startsWith("\\P", at);
    }

    /**
     * Consumes one character or escape and returns its code point. Escapes below U+0200 may be inexact, which changes
     * no bound by much.
     */
    private int character() {
        int first = text.codePointAt(at);
        at += Character.charCount(first);
        if (first != '\\' || at >= text.length()) {
            return first;
        }
        int escaped = text.codePointAt(at);
        at += Character.charCount(escaped);
        if ((escaped == 'x' || escaped == 'p' || escaped == 'P') && text.startsWith("{", at)) {
            int close = text.indexOf('}', at);
            int end = close < 0 ? text.length() : close;
            int value = escaped == 'x' ? hexadecimal(at + 1, end) : NO_CHARACTER;
            at = end + 1;
            return value;
        }
        if (escaped == 'x') {
            at += 2;
            return hexadecimal(at - 2, Math.min(at, text.length()));
        }
        if (escaped == 'p' || escaped == 'P') {
            at++;
            return NO_CHARACTER;
        }
        return "dDsSwW".indexOf(escaped) >= 0 ? NO_CHARACTER : escaped;
    }

    private int hexadecimal(int from, int to) {
        int value = 0;
        for (int position = from; position < to && value <= Character.MAX_CODE_POINT; position++) {
            value = value * 16 + Math.max(0, Character.digit(text.charAt(position), 16));
        }
        return value;
    }

    private void characterClass() {
        at += text.startsWith("[^", at) ? 2 : 1;
        // A leading closing bracket is a literal.
        int first = at;
        int named = 0;
        long ranges = 0;
        while (at < text.length() && (text.charAt(at) != ']' || at == first)) {
            int posixEnd = text.startsWith("[:", at) ? text.indexOf(":]", at) : -1;
            if (posixEnd >= 0) {
                at = posixEnd + 2;
                continue;
            }
            named += isNamedClass() ? 1 : 0;
            ranges += range();
        }
        atom(at + 1);
        add((long) named * NAMED_CLASS_STATES);
        classInstructions +=
                ranges + (named == 0 ? 0 : NAMED_CLASS_INSTRUCTIONS + (named - 1L) * MERGED_CLASS_INSTRUCTIONS);
    }

    /** Consumes one range of a class, and returns its RE2 instructions. */
    private int range() {
        int low = character();
        int high = low;
        if (low != NO_CHARACTER && text.startsWith("-", at) && at + 1 < text.length() && text.charAt(at + 1) != ']') {
            at++;
            high = character();
        }
        fold(low, high);
        if (high < 0x80) {
            return ASCII_RANGE_INSTRUCTIONS;
        }
        return UNICODE_RANGE_INSTRUCTIONS + (ignoresCase ? Math.clamp(high - low, 0, NAMED_CLASS_INSTRUCTIONS) : 0);
    }

    private void fold(int low, int high) {
        if (!ignoresCase || (low <= FIRST_FOLDED && high >= LAST_FOLDED)) {
            return;
        }
        if (low <= LAST_UNFOLDABLE && high >= FIRST_UNFOLDABLE) {
            throw new GoParseException(
                    "error parsing regexp: case-insensitive matching of U+1C80 to U+1C88 is not supported: `" + text
                            + "`");
        }
        folded += Math.max(0, Math.min(high, LAST_FOLDED) - low);
        if (folded > MAX_FOLDED) {
            throw tooLarge();
        }
    }

    private GoParseException tooLarge() {
        return new GoParseException("error parsing regexp: expression too large: `" + text + "`");
    }

    private void open() {
        boolean outerIgnoresCase = ignoresCase;
        int end = text.startsWith("(?", at) ? flags(at + 2) : at;
        if (!text.startsWith("(?", at) || text.startsWith("(?P<", at) || text.startsWith("(?<", at)) {
            captures.add(at);
        }
        if (text.startsWith(")", end)) {
            // A flag group is not an atom, so a repetition after it applies to the preceding atom.
            at = end + 1;
            return;
        }
        if (groups.size() == MAX_NESTING) {
            throw new GoParseException("error parsing regexp: expression nests too deeply: `" + text + "`");
        }
        groups.push(new Group(groupRepeats, states, outerIgnoresCase, classInstructions));
        groupRepeats = 1;
        states = 0;
        atom(at + 1);
    }

    /** Applies the flags at a position and returns the position after them. */
    private int flags(int from) {
        boolean enables = true;
        int end = from;
        for (; end < text.length() && "imsU-".indexOf(text.charAt(end)) >= 0; end++) {
            enables &= text.charAt(end) != '-';
            ignoresCase = text.charAt(end) == 'i' ? enables : ignoresCase;
        }
        return end;
    }

    private void close() {
        Group enclosing = groups.isEmpty() ? new Group(1, 0, ignoresCase, 0) : groups.pop();
        lastAtomRepeats = groupRepeats;
        lastStates = states;
        classInstructionsBefore = enclosing.classInstructions();
        groupRepeats = Math.max(enclosing.repeated(), lastAtomRepeats);
        states += enclosing.states();
        ignoresCase = enclosing.ignoresCase();
        at++;
    }

    /** Handles {@code {n}}, {@code {n,}} and {@code {n,m}}. Any other brace is a literal. */
    private void repeat() {
        int end = at + 1;
        while (end < text.length() && "0123456789,".indexOf(text.charAt(end)) >= 0) {
            end++;
        }
        String[] bounds =
                text.startsWith("}", end) ? text.substring(at + 1, end).split(",", -1) : new String[0];
        if (bounds.length == 0 || bounds.length > 2 || !isNumber(bounds[0])) {
            atom(at + 1);
            return;
        }
        long max = number(bounds[0]);
        if (bounds.length == 2 && isNumber(bounds[1])) {
            max = Math.max(max, number(bounds[1]));
        } else if (bounds.length == 2 && !bounds[1].isEmpty()) {
            atom(at + 1);
            return;
        }
        lastAtomRepeats *= Math.max(1, max);
        if (lastAtomRepeats > MAX_REPEAT) {
            throw new GoParseException(
                    "error parsing regexp: invalid repeat count: `" + text.substring(at, end + 1) + "`");
        }
        groupRepeats = Math.max(groupRepeats, lastAtomRepeats);
        add(lastStates * Math.max(0, max - 1));
        classInstructions += (classInstructions - classInstructionsBefore) * Math.max(0, max - 1);
        at = end + 1;
    }

    private static boolean isNumber(String text) {
        return !text.isEmpty() && text.chars().allMatch(character -> character >= '0' && character <= '9');
    }

    /** Parses a count, returning an over-limit value for long numbers. */
    private static long number(String digits) {
        return digits.length() > 4 ? MAX_REPEAT + 1 : Long.parseLong(digits);
    }
}
