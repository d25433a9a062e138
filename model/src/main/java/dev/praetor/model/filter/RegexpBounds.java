package dev.praetor.model.filter;

import dev.praetor.base.go.GoParseException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The bounds of Go on regular expressions that RE2/J lacks: a few characters could otherwise ask for millions of
 * states, or for a stack of any depth. It reads just enough of the syntax to count, and must split the text into atoms exactly as RE2/J does:
 * otherwise a repetition could be charged to the wrong atom. One expression.
 *
 * <p>RE2/J keeps some 50 bytes for each state, and one state for each character of the text. What repetitions and named
 * classes add to that is bounded by {@link #MOST_ADDED}.
 */
final class RegexpBounds {

    /** RE2/J compiles a long list of words in time that grows with the square of its length: this many characters take it 50 ms. */
    private static final int LONGEST = 32 * 1024;

    private static final int MOST_REPEATED = 1000;
    private static final int MOST_NESTED = 1000;
    private static final int MOST_ADDED = 4000;
    /** A class such as {@code \\pL} takes the memory of so many states. */
    private static final int STATES_OF_NAMED_CLASS = 50;

    /** RE2/J folds the case of a range one code point at a time, within these bounds. */
    private static final int FIRST_FOLDED = 0x41;

    private static final int LAST_FOLDED = 0x1044f;
    private static final int MOST_FOLDED = 1 << 20;
    private static final int FOLDED_PER_STATE = 256;

    /** RE2/J loops forever when it folds these historic Cyrillic letters: its tables are older than those of the JDK. */
    private static final int FIRST_UNFOLDABLE = 0x1c80;

    private static final int LAST_UNFOLDABLE = 0x1c88;

    /** The value of an escape that stands for a class or an assertion. */
    private static final int NO_CHARACTER = -1;

    private final String text;
    /** The groups around the present one. */
    private final Deque<Group> groups = new ArrayDeque<>();

    /** The most that a part of the present group is repeated. */
    private long inGroup = 1;
    /** The states of the present group so far. */
    private long states;
    /** The states of the last atom. */
    private long lastStates;
    /** States that the text does not show. */
    private long added;
    /** How often the last atom repeats a part of itself. */
    private long lastAtom = 1;

    private boolean ignoresCase;
    private long folded;
    private int at;

    private record Group(long repeated, long states, boolean ignoresCase) {}

    private RegexpBounds(String text) {
        this.text = text;
    }

    /**
     * Returns the number of states that repetitions and named classes add to those that the text shows, with case folding converted to states.
     *
     * @throws GoParseException when the expression exceeds a bound
     */
    static long check(String text) {
        if (text.length() > LONGEST) {
            throw new GoParseException(
                    "error parsing regexp: expression too long: " + text.length() + " characters, at most " + LONGEST);
        }
        RegexpBounds bounds = new RegexpBounds(text);
        bounds.check();
        return bounds.added + bounds.folded / FOLDED_PER_STATE;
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
        lastAtom = 1;
        lastStates = 1;
        states++;
        at = end;
    }

    private void add(long more) {
        states += more;
        lastStates += more;
        added += more;
        if (added > MOST_ADDED) {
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
            add(STATES_OF_NAMED_CLASS);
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

    /** Consumes one character or escape and returns its code point. Escapes below U+0200 may be inexact, which changes no bound by much. */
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
        // A bracket at the beginning is a character like others.
        int first = at;
        int named = 0;
        while (at < text.length() && (text.charAt(at) != ']' || at == first)) {
            int posixEnd = text.startsWith("[:", at) ? text.indexOf(":]", at) : -1;
            if (posixEnd >= 0) {
                at = posixEnd + 2;
                continue;
            }
            named += isNamedClass() ? 1 : 0;
            range();
        }
        atom(at + 1);
        add((long) named * STATES_OF_NAMED_CLASS);
    }

    private void range() {
        int low = character();
        int high = low;
        if (low != NO_CHARACTER && text.startsWith("-", at) && at + 1 < text.length() && text.charAt(at + 1) != ']') {
            at++;
            high = character();
        }
        fold(low, high);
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
        if (folded > MOST_FOLDED) {
            throw tooLarge();
        }
    }

    private GoParseException tooLarge() {
        return new GoParseException("error parsing regexp: expression too large: `" + text + "`");
    }

    private void open() {
        boolean outside = ignoresCase;
        int end = text.startsWith("(?", at) ? flags(at + 2) : at;
        if (text.startsWith(")", end)) {
            // Flags alone are no atom: a repetition after them applies to the atom before them.
            at = end + 1;
            return;
        }
        if (groups.size() == MOST_NESTED) {
            throw new GoParseException("error parsing regexp: expression nests too deeply: `" + text + "`");
        }
        groups.push(new Group(inGroup, states, outside));
        inGroup = 1;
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
        Group around = groups.isEmpty() ? new Group(1, 0, ignoresCase) : groups.pop();
        lastAtom = inGroup;
        lastStates = states;
        inGroup = Math.max(around.repeated(), lastAtom);
        states += around.states();
        ignoresCase = around.ignoresCase();
        at++;
    }

    /** {@code {n}}, {@code {n,}} or {@code {n,m}}; any other brace is a character like others. */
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
        long most = number(bounds[0]);
        if (bounds.length == 2 && isNumber(bounds[1])) {
            most = Math.max(most, number(bounds[1]));
        } else if (bounds.length == 2 && !bounds[1].isEmpty()) {
            atom(at + 1);
            return;
        }
        lastAtom *= Math.max(1, most);
        if (lastAtom > MOST_REPEATED) {
            throw new GoParseException(
                    "error parsing regexp: invalid repeat count: `" + text.substring(at, end + 1) + "`");
        }
        inGroup = Math.max(inGroup, lastAtom);
        add(lastStates * Math.max(0, most - 1));
        at = end + 1;
    }

    private static boolean isNumber(String text) {
        return !text.isEmpty() && text.chars().allMatch(character -> character >= '0' && character <= '9');
    }

    /** At most one more than is allowed. */
    private static long number(String digits) {
        return digits.length() > 4 ? MOST_REPEATED + 1 : Long.parseLong(digits);
    }
}
