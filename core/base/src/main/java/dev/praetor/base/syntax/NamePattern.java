package dev.praetor.base.syntax;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A pattern for file and key names, as in {@code .gitignore}, plus alternatives such as <code>{a,b}</code>. The JDK's
 * globs are not used, because they backtrack and reject some keys as paths. Matching takes at most the pattern's length
 * times the name's. Immutable.
 */
public final class NamePattern {

    /** A part of a pattern. It maps the offsets in a name at which it may start to those at which it can end. */
    private interface Element {
        BitSet ends(BitSet starts, int[] name);
    }

    private final Element whole;

    private NamePattern(Element whole) {
        this.whole = whole;
    }

    /** Parses a pattern, or throws {@link IllegalArgumentException} if it is malformed. */
    public static NamePattern of(String pattern) {
        String glob = pattern.endsWith("/") ? pattern.substring(0, pattern.length() - 1) : pattern;
        String anchored = glob.contains("/") ? glob.replaceFirst("^\\.?/", "") : "**/" + glob;
        return new NamePattern(new Parser(pattern.endsWith("/") ? anchored + "/**" : anchored).sequence(false));
    }

    /** Returns whether the pattern matches a name or one of its directories. */
    public boolean matches(String name) {
        int[] characters = name.codePoints().toArray();
        BitSet start = new BitSet();
        start.set(0);
        return whole.ends(start, characters).stream()
                .anyMatch(end -> end == characters.length || characters[end] == '/');
    }

    private static Element one(IntPredicate wanted) {
        return (starts, name) -> {
            BitSet ends = new BitSet();
            starts.stream()
                    .filter(at -> at < name.length && wanted.test(name[at]))
                    .forEach(at -> ends.set(at + 1));
            return ends;
        };
    }

    private static Element many(IntPredicate wanted) {
        return (starts, name) -> {
            BitSet ends = (BitSet) starts.clone();
            for (int at = 0; at < name.length; at++) {
                if (ends.get(at) && wanted.test(name[at])) {
                    ends.set(at + 1);
                }
            }
            return ends;
        };
    }

    private static Element all(List<Element> sequence) {
        return (starts, name) -> {
            BitSet ends = starts;
            for (Element element : sequence) {
                ends = element.ends(ends, name);
            }
            return ends;
        };
    }

    private static Element any(List<Element> alternatives) {
        return (starts, name) -> {
            BitSet ends = new BitSet();
            alternatives.forEach(element -> ends.or(element.ends(starts, name)));
            return ends;
        };
    }

    private static final class Parser {
        private final String glob;
        private int at;

        Parser(String glob) {
            this.glob = glob;
        }

        Element sequence(boolean inGroup) {
            List<Element> elements = new ArrayList<>();
            while (at < glob.length() && !(inGroup && ",}".indexOf(glob.charAt(at)) >= 0)) {
                elements.add(skip("{") ? group(inGroup) : element());
            }
            return all(elements);
        }

        private Element element() {
            if (skip("**/")) {
                return any(List.of(all(List.of()), all(List.of(many(found -> true), one(found -> found == '/')))));
            }
            if (skip("*")) {
                return skip("*") ? many(found -> true) : many(found -> found != '/');
            }
            if (skip("?")) {
                return one(found -> found != '/');
            }
            if (skip("[")) {
                return characterClass();
            }
            skip("\\");
            int wanted = next("a character after \\");
            return one(found -> found == wanted);
        }

        private Element group(boolean nested) {
            if (nested) {
                throw new IllegalArgumentException("braces cannot be nested");
            }
            List<Element> alternatives = new ArrayList<>();
            do {
                alternatives.add(sequence(true));
            } while (next("}") == ',');
            return any(alternatives);
        }

        private Element characterClass() {
            boolean negated = skip("!");
            BitSet members = new BitSet();
            do {
                int first = next("]");
                int last = !glob.startsWith("-]", at) && skip("-") ? next("]") : first;
                if (last < first) {
                    throw new IllegalArgumentException("a range must be in ascending order");
                }
                members.set(first, last + 1);
            } while (!skip("]"));
            return one(found -> found != '/' && members.get(found) != negated);
        }

        private boolean skip(String text) {
            boolean found = glob.startsWith(text, at);
            at += found ? text.length() : 0;
            return found;
        }

        private int next(String expected) {
            if (at == glob.length()) {
                throw new IllegalArgumentException("missing " + expected);
            }
            int character = glob.codePointAt(at);
            at += Character.charCount(character);
            return character;
        }
    }
}
