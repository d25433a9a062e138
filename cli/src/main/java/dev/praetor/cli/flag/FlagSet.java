package dev.praetor.cli.flag;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A command's flags, written as {@code -f v}, {@code -f=v} or {@code --f}. Parsing stops at the first non-flag
 * argument. Not thread-safe.
 */
public final class FlagSet {

    private static final BigInteger TWO_TO_64 = BigInteger.ONE.shiftLeft(64);

    private final Map<String, Flag> flags = new TreeMap<>();
    private final Set<String> deprecated = new HashSet<>();
    private final Set<String> extensions = new HashSet<>();

    /** Declares a boolean flag that defaults to false. */
    public Setting<Boolean> bool(String name, String usage) {
        Setting<Boolean> setting = new Setting<>(false);
        add(new Flag(name, true, placeholder(usage, ""), usage, "", text -> setting.set(parseBoolean(text))));
        return setting;
    }

    public Setting<String> string(String name, String initial, String usage) {
        Setting<String> setting = new Setting<>(initial);
        add(new Flag(
                name,
                placeholder(usage, "string"),
                usage,
                initial.isEmpty() ? "" : GoQuote.quote(initial),
                setting::set));
        return setting;
    }

    /** Declares a string flag with no default and the placeholder {@code value}. */
    public Setting<String> value(String name, String usage) {
        Setting<String> setting = new Setting<>("");
        add(new Flag(name, placeholder(usage, "value"), usage, "", setting::set));
        return setting;
    }

    /** Declares an unsigned 64-bit integer flag. */
    public Setting<Long> unsigned(String name, String usage) {
        Setting<Long> setting = new Setting<>(0L);
        add(new Flag(name, placeholder(usage, "uint"), usage, "", text -> setting.set(parseUnsigned(text))));
        return setting;
    }

    /** Declares a 64-bit integer flag. A nonzero default is shown in the flag list. */
    public Setting<Long> integer(String name, long initial, String usage) {
        Setting<Long> setting = new Setting<>(initial);
        add(new Flag(name, placeholder(usage, "int"), usage, initial == 0 ? "" : Long.toString(initial), text -> {
            BigInteger number = Numbers.parse(text);
            if (number == null) {
                throw new FlagException("parse error");
            }
            if (number.bitLength() > 63) {
                throw new FlagException("value out of range");
            }
            setting.set(number.longValue());
        }));
        return setting;
    }

    /** Declares a flag that takes a Go duration. A nonzero default is shown in the flag list. */
    public Setting<Duration> duration(String name, Duration initial, String usage) {
        Setting<Duration> setting = new Setting<>(initial);
        String defaultText = initial.isZero() ? "" : GoDuration.format(initial);
        add(new Flag(name, placeholder(usage, "duration"), usage, defaultText, text -> {
            try {
                setting.set(GoDuration.parse(text));
            } catch (GoParseException e) {
                throw new FlagException("parse error");
            }
        }));
        return setting;
    }

    /** Declares a boolean flag. A default of true is shown in the flag list. */
    public Setting<Boolean> bool(String name, boolean initial, String usage) {
        Setting<Boolean> setting = new Setting<>(initial);
        add(new Flag(name, "", usage, initial ? "true" : "", text -> setting.set(parseBoolean(text))));
        return setting;
    }

    /** Declares an integer flag with no default. Errors use the wording of Go's {@code strconv}. */
    public Setting<Integer> integerValue(String name, String usage) {
        Setting<Integer> setting = new Setting<>(0);
        add(new Flag(name, placeholder(usage, "value"), usage, "", text -> {
            try {
                setting.set(Integer.parseInt(text));
            } catch (NumberFormatException e) {
                BigInteger number = Numbers.parse(text);
                String reason =
                        number == null || !text.matches("[+-]?[0-9]+") ? "invalid syntax" : "value out of range";
                throw new FlagException("strconv.Atoi: parsing " + GoQuote.quote(text) + ": " + reason);
            }
        }));
        return setting;
    }

    /** Declares an unsigned 64-bit integer flag with no default. Errors use the wording of Go's {@code strconv}. */
    public Setting<Long> unsignedValue(String name, String usage) {
        Setting<Long> setting = new Setting<>(0L);
        add(new Flag(name, placeholder(usage, "value"), usage, "", text -> {
            try {
                setting.set(parseUnsigned(text));
            } catch (FlagException e) {
                String reason = "value out of range".equals(e.getMessage()) ? e.getMessage() : "invalid syntax";
                throw new FlagException("strconv.ParseUint: parsing " + GoQuote.quote(text) + ": " + reason);
            }
        }));
        return setting;
    }

    /** Declares a flag that takes a Go duration and has no default. */
    public Setting<Duration> durationValue(String name, String usage) {
        Setting<Duration> setting = new Setting<>(Duration.ZERO);
        add(new Flag(name, placeholder(usage, "value"), usage, "", text -> {
            try {
                setting.set(GoDuration.parse(text));
            } catch (GoParseException e) {
                throw new FlagException(String.valueOf(e.getMessage()));
            }
        }));
        return setting;
    }

    /** Declares a boolean flag with no default. Errors use the wording of Go's {@code strconv}. */
    public Setting<Boolean> boolValue(String name, String usage) {
        Setting<Boolean> setting = new Setting<>(false);
        add(new Flag(name, true, placeholder(usage, ""), usage, "", text -> {
            try {
                setting.set(parseBoolean(text));
            } catch (FlagException e) {
                throw new FlagException("strconv.ParseBool: parsing " + GoQuote.quote(text) + ": invalid syntax");
            }
        }));
        return setting;
    }

    /**
     * Declares a repeatable string flag that passes each value to {@code consumer} as it is parsed, so that several
     * flags can fill one list in command-line order.
     */
    public void each(String name, String usage, Consumer<String> consumer) {
        add(new Flag(name, placeholder(usage, "value"), usage, "", consumer::accept));
    }

    /** Declares a repeatable string flag. */
    public Setting<List<String>> list(String name, String usage) {
        Setting<List<String>> setting = new Setting<>(List.of());
        add(new Flag(name, placeholder(usage, "value"), usage, "", text -> {
            List<String> updated = new ArrayList<>(setting.get());
            updated.add(text);
            setting.set(List.copyOf(updated));
        }));
        return setting;
    }

    /** Declares a repeatable {@code key:value} flag. A value without a colon is a key with an empty value. */
    public Setting<Map<String, String>> pairs(String name, String usage) {
        Setting<Map<String, String>> setting = new Setting<>(Map.of());
        add(new Flag(name, placeholder(usage, "key:value"), usage, "", text -> {
            int colon = text.indexOf(':');
            Map<String, String> updated = new LinkedHashMap<>(setting.get());
            updated.put(colon < 0 ? text : text.substring(0, colon), colon < 0 ? "" : text.substring(colon + 1));
            setting.set(updated);
        }));
        return setting;
    }

    /** Declares a repeatable {@code key=value} flag. The result is sorted by key. */
    public Setting<Map<String, String>> assignments(String name, String usage) {
        Setting<Map<String, String>> setting = new Setting<>(Map.of());
        add(new Flag(name, placeholder(usage, "value"), usage, "", text -> {
            int equals = text.indexOf('=');
            if (equals < 0) {
                throw new FlagException("Missing \"=\" value in argument: " + text);
            }
            Map<String, String> updated = new TreeMap<>(setting.get());
            updated.put(text.substring(0, equals), text.substring(equals + 1));
            setting.set(updated);
        }));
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

    private void add(Flag flag) {
        flags.put(flag.name(), flag);
    }

    private static String placeholder(String usage, String fallback) {
        int open = usage.indexOf('`');
        return open < 0 ? fallback : usage.substring(open + 1, usage.indexOf('`', open + 1));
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
                throw new FlagException("flag provided but not defined: -" + name);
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

    private static void set(Flag flag, @Nullable String value) throws FlagException {
        String text = value == null ? "true" : value;
        try {
            flag.value().set(text);
        } catch (FlagException e) {
            String prefix = flag.isBoolean() ? "invalid boolean value " : "invalid value ";
            String infix = flag.isBoolean() ? " for -" : " for flag -";
            throw new FlagException(prefix + GoQuote.quote(text) + infix + flag.name() + ": " + e.getMessage());
        }
    }

    private static boolean parseBoolean(String text) throws FlagException {
        return switch (text) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default -> throw new FlagException("parse error");
        };
    }

    private static long parseUnsigned(String text) throws FlagException {
        BigInteger number = text.startsWith("-") || text.startsWith("+") ? null : Numbers.parse(text);
        if (number == null) {
            throw new FlagException("parse error");
        }
        if (number.compareTo(TWO_TO_64) >= 0) {
            throw new FlagException("value out of range");
        }
        return number.longValue();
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
        return union;
    }
}
