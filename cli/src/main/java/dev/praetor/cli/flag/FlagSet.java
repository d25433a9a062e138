package dev.praetor.cli.flag;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Spelling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A command's flags, written as {@code -f v}, {@code -f=v} or {@code --f}. Parsing stops at the first non-flag
 * argument. Not thread-safe.
 */
public final class FlagSet {

    private static final String PARSE_ERROR = "parse error";

    private final Map<String, Flag> flags = new TreeMap<>();
    private final Set<String> deprecated = new HashSet<>();
    private final Set<String> extensions = new HashSet<>();
    private int childPosition = Integer.MAX_VALUE;
    private Arguments positional = Arguments.CHECKED;

    /** How a command treats its positional arguments. Parsing stops at the first, so it hides the flags after it. */
    public enum Arguments {
        /** The command checks them. One that looks like a flag is an error. */
        CHECKED,
        /** The command takes none, and changes something, so each is an error. */
        REJECTED,
        /** The command only reads, so they do no harm. One that looks like a flag gets a warning. */
        TOLERATED
    }

    /** Declares a boolean flag that defaults to false. */
    public Setting<Boolean> bool(String name, String usage) {
        return bool(name, false, usage);
    }

    public Setting<String> string(String name, String initial, String usage) {
        return declare(name, "string", usage, initial, initial.isEmpty() ? "" : GoQuote.quote(initial), text -> text);
    }

    /** Declares a string flag that takes one of {@code values}, by default the first. */
    public Setting<String> choice(String name, List<String> values, String usage) {
        return declare(name, "string", usage, values.getFirst(), GoQuote.quote(values.getFirst()), text -> {
            if (!values.contains(text)) {
                throw new GoParseException("use " + String.join(" or ", values));
            }
            return text;
        });
    }

    /** Declares a string flag with no default and the placeholder {@code value}. */
    public Setting<String> value(String name, String usage) {
        return declare(name, "value", usage, "", "", text -> text);
    }

    /** Declares an unsigned 64-bit integer flag. */
    public Setting<Long> unsigned(String name, String usage) {
        return declare(name, "uint", usage, 0L, "", text -> parseNumber(text, GoNumbers::parseUintAnyBase));
    }

    /** Declares a 64-bit integer flag. A nonzero default is shown in the flag list. */
    public Setting<Long> integer(String name, long initial, String usage) {
        String defaultText = initial == 0 ? "" : Long.toString(initial);
        return declare(name, "int", usage, initial, defaultText, text -> parseNumber(text, GoNumbers::parseIntAnyBase));
    }

    /** Declares a flag that takes a Go duration, or days. A nonzero default is shown in the flag list. */
    public Setting<Duration> duration(String name, Duration initial, String usage) {
        String defaultText = initial.isZero() ? "" : GoDuration.format(initial);
        return declare(name, "duration", usage, initial, defaultText, failingWith(PARSE_ERROR, FlagSet::parseDuration));
    }

    /** Declares a boolean flag. A default of true is shown in the flag list. */
    public Setting<Boolean> bool(String name, boolean initial, String usage) {
        return declare(name, "", usage, initial, initial ? "true" : "", failingWith(PARSE_ERROR, GoNumbers::parseBool));
    }

    /** Declares an integer flag with no default. Errors use the wording of Go's {@code strconv}. */
    public Setting<Integer> integerValue(String name, String usage) {
        return declare(name, "value", usage, 0, "", FlagSet::parseInt);
    }

    /** Declares an unsigned 64-bit integer flag with no default. Errors use the wording of Go's {@code strconv}. */
    public Setting<Long> unsignedValue(String name, String usage) {
        return declare(name, "value", usage, 0L, "", text -> GoNumbers.parseUintAnyBase(text, Long.SIZE));
    }

    /** Declares a flag that takes a Go duration, or days, and has no default. */
    public Setting<Duration> durationValue(String name, String usage) {
        return declare(name, "value", usage, Duration.ZERO, "", FlagSet::parseDuration);
    }

    /** Like {@link #value}, for a duration that is parsed elsewhere. Days are rewritten as hours. */
    public Setting<String> durationText(String name, String usage) {
        return declare(name, "value", usage, "", "", GoDuration::expandDays);
    }

    private static Duration parseDuration(String text) {
        return GoDuration.parse(GoDuration.expandDays(text));
    }

    /** Declares a boolean flag with no default. Errors use the wording of Go's {@code strconv}. */
    public Setting<Boolean> boolValue(String name, String usage) {
        return declare(name, "", usage, false, "", GoNumbers::parseBool);
    }

    /**
     * Declares a repeatable string flag that passes each value to {@code consumer} as it is parsed, so that several
     * flags can fill one list in command-line order.
     */
    public void each(String name, String usage, Consumer<String> consumer) {
        add(name, "value", usage, "", consumer);
    }

    /** Declares a repeatable string flag. */
    public Setting<List<String>> list(String name, String usage) {
        Setting<List<String>> setting = new Setting<>(List.of());
        add(name, "value", usage, "", text -> {
            List<String> updated = new ArrayList<>(setting.get());
            updated.add(text);
            setting.set(List.copyOf(updated));
        });
        return setting;
    }

    /** Declares a repeatable {@code key:value} flag. A value without a colon is a key with an empty value. */
    public Setting<Map<String, String>> pairs(String name, String usage) {
        Setting<Map<String, String>> setting = new Setting<>(Map.of());
        add(name, "key:value", usage, "", text -> {
            int colon = text.indexOf(':');
            Map<String, String> updated = new LinkedHashMap<>(setting.get());
            updated.put(colon < 0 ? text : text.substring(0, colon), colon < 0 ? "" : text.substring(colon + 1));
            setting.set(updated);
        });
        return setting;
    }

    /** Declares a repeatable {@code key=value} flag. The result is sorted by key. */
    public Setting<Map<String, String>> assignments(String name, String usage) {
        Setting<Map<String, String>> setting = new Setting<>(Map.of());
        add(name, "value", usage, "", text -> {
            int equals = text.indexOf('=');
            if (equals < 0) {
                throw new GoParseException("Missing \"=\" value in argument: " + text);
            }
            Map<String, String> updated = new TreeMap<>(setting.get());
            updated.put(text.substring(0, equals), text.substring(equals + 1));
            setting.set(updated);
        });
        return setting;
    }

    /**
     * Hides deprecated flags from help texts. They still work, and still appear in the list printed after a flag error.
     */
    public void deprecated(String... names) {
        deprecated.addAll(List.of(names));
    }

    /**
     * Marks flags that Praetor adds to one of Consul's commands. Help texts list them in their own section, and the
     * list printed after a flag error omits them, so that it stays identical to Consul's.
     */
    public void extensions(String... names) {
        extensions.addAll(List.of(names));
    }

    /** Declares that the positional argument with this index names a program, and that the later ones belong to it. */
    public FlagSet withChildAt(int position) {
        childPosition = position;
        return this;
    }

    public FlagSet withArguments(Arguments treatment) {
        positional = treatment;
        return this;
    }

    public Arguments arguments() {
        return positional;
    }

    private <T> Setting<T> declare(
            String name, String type, String usage, T initial, String defaultText, Function<String, T> parser) {
        Setting<T> setting = new Setting<>(initial);
        add(name, type, usage, defaultText, text -> setting.set(parser.apply(text)));
        return setting;
    }

    /** @param type the placeholder, unless {@code usage} has a backquoted one; empty for a boolean flag */
    private void add(String name, String type, String usage, String defaultText, Consumer<String> setter) {
        int open = usage.indexOf('`');
        String placeholder = open < 0 ? type : usage.substring(open + 1, usage.indexOf('`', open + 1));
        flags.put(name, new Flag(name, type.isEmpty(), placeholder, usage, defaultText, setter));
    }

    /**
     * Parses the leading flags and returns the remaining arguments.
     *
     * @throws FlagException at the first invalid flag; earlier flags have already been set
     */
    public List<String> parse(List<String> arguments) throws FlagException {
        int index = 0;
        while (index < arguments.size()) {
            String argument = arguments.get(index);
            if (argument.length() < 2 || argument.charAt(0) != '-') {
                break;
            }
            index++;
            if (argument.equals("--")) {
                break;
            }
            String text = argument.substring(argument.charAt(1) == '-' ? 2 : 1);
            if (text.isEmpty() || text.charAt(0) == '-' || text.charAt(0) == '=') {
                throw new FlagException("bad flag syntax: " + argument);
            }
            int equals = text.indexOf('=');
            String name = equals < 0 ? text : text.substring(0, equals);
            String value = equals < 0 ? null : text.substring(equals + 1);
            Flag flag = flags.get(name);
            if (flag == null && (name.equals("h") || name.equals("help"))) {
                throw FlagException.help();
            }
            if (flag == null) {
                String nearest = nearest(name);
                throw new FlagException(
                        "flag provided but not defined: -" + name,
                        nearest == null ? "" : "Unknown flag -" + name + ". Did you mean -" + nearest + "?");
            }
            if (value == null && !flag.isBoolean()) {
                if (index == arguments.size()) {
                    throw new FlagException("flag needs an argument: -" + name);
                }
                value = arguments.get(index++);
            }
            set(flag, value);
        }
        return arguments.subList(index, arguments.size());
    }

    /** One letter is too little to tell a typo from another flag. */
    private @Nullable String nearest(String name) {
        return name.length() < 2 ? null : Spelling.nearest(name, flags.keySet());
    }

    /**
     * Returns the names of the flags that positional arguments resemble. These are declared names and never the
     * arguments themselves, which may be secrets.
     *
     * @param positional the result of {@link #parse} for {@code arguments}
     */
    public List<String> misplaced(List<String> arguments, List<String> positional) {
        int first = arguments.size() - positional.size();
        List<String> found = new ArrayList<>();
        if (first > 0 && arguments.get(first - 1).equals("--")) {
            return found;
        }
        for (int i = 0; i < positional.size() && i <= childPosition; i++) {
            String argument = positional.get(i);
            if (argument.equals("--")) {
                break;
            }
            if (argument.startsWith("-")) {
                String name =
                        argument.substring(argument.startsWith("--") ? 2 : 1).split("=", -1)[0];
                String flag = flags.containsKey(name) ? name : nearest(name);
                if (flag != null && !Character.isDigit(name.charAt(0)) && !found.contains(flag)) {
                    found.add(flag);
                }
            }
        }
        return found;
    }

    private static void set(Flag flag, @Nullable String value) throws FlagException {
        String text = value == null ? "true" : value;
        try {
            flag.setter().accept(text);
        } catch (GoParseException e) {
            String prefix = flag.isBoolean() ? "invalid boolean value " : "invalid value ";
            String infix = flag.isBoolean() ? " for -" : " for flag -";
            throw new FlagException(prefix + GoQuote.quote(text) + infix + flag.name() + ": " + e.getMessage());
        }
    }

    /** Replaces a parser's error message, as Go's built-in flag types do. */
    private static <T> Function<String, T> failingWith(String message, Function<String, T> parser) {
        return text -> {
            try {
                return parser.apply(text);
            } catch (GoParseException e) {
                throw new GoParseException(message);
            }
        };
    }

    /** Parses a 64-bit number. A first pass with unlimited bits can fail only on the syntax. */
    private static long parseNumber(String text, BiFunction<String, Integer, Long> parser) {
        var _ = failingWith(PARSE_ERROR, digits -> parser.apply(digits, Integer.MAX_VALUE))
                .apply(text);
        return failingWith("value out of range", digits -> parser.apply(digits, Long.SIZE))
                .apply(text);
    }

    /** Like Go's {@code strconv.Atoi} for 32 bits. Throws {@link GoParseException}. */
    public static int parseInt(String text) {
        long number = GoNumbers.atoi(text);
        if (number != (int) number) {
            throw new GoParseException("strconv.Atoi: parsing " + GoQuote.quote(text) + ": value out of range");
        }
        return (int) number;
    }

    /** Returns the flag list printed after a flag error, starting with {@code Usage:}. */
    public String usage() {
        StringBuilder out = new StringBuilder("Usage:\n");
        for (Flag flag : flags.values()) {
            if (extensions.contains(flag.name())) {
                continue;
            }
            out.append("  -").append(flag.name());
            if (!flag.placeholder().isEmpty()) {
                out.append(' ').append(flag.placeholder());
            }
            out.append("\n    \t").append(flag.description()).append('\n');
        }
        return out.toString();
    }

    /** Returns the flag descriptions for a help text, each preceded by a blank line. */
    public String help() {
        StringBuilder common = new StringBuilder();
        StringBuilder added = new StringBuilder();
        for (Flag flag : flags.values()) {
            if (extensions.contains(flag.name())) {
                describe(added, flag);
            } else if (!deprecated.contains(flag.name())) {
                describe(common, flag);
            }
        }
        if (!added.isEmpty()) {
            common.append("\n  Only in Praetor:\n").append(added.toString().replaceAll("(?m)^(?=.)", "  "));
        }
        return common.toString();
    }

    private static void describe(StringBuilder out, Flag flag) {
        out.append("\n  -").append(flag.name());
        if (!flag.placeholder().isEmpty()) {
            out.append("=<").append(flag.placeholder()).append('>');
        }
        out.append('\n');
        wrap(out, flag.description());
    }

    private static void wrap(StringBuilder out, String text) {
        int width = 0;
        for (String word : text.split(" ", -1)) {
            if (width > 0 && width + 1 + word.length() > 70) {
                out.append('\n');
                width = 0;
            }
            out.append(width == 0 ? "     " : " ").append(word);
            width += (width == 0 ? 0 : 1) + word.length();
        }
        out.append('\n');
    }

    /** Returns the union of this set and {@code other}. */
    public FlagSet and(FlagSet other) {
        FlagSet union = new FlagSet();
        union.flags.putAll(flags);
        union.flags.putAll(other.flags);
        union.deprecated.addAll(deprecated);
        union.deprecated.addAll(other.deprecated);
        union.extensions.addAll(extensions);
        union.extensions.addAll(other.extensions);
        union.childPosition = Math.min(childPosition, other.childPosition);
        union.positional = positional == Arguments.CHECKED ? other.positional : positional;
        return union;
    }
}
