package dev.praetor.agent.config.template;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The built-in Go template functions that are useful for addresses, such as comparisons, {@code and}, {@code or} and
 * {@code print}. Pure.
 */
final class PlainFunctions {

    private PlainFunctions() {}

    static Map<String, Function> byName() {
        Map<String, Function> functions = new HashMap<>();
        functions.put("and", Function.ofMany(in -> first(in, false)));
        functions.put("or", Function.ofMany(in -> first(in, true)));
        functions.put("not", Function.of(in -> !Values.isTrue(in.getFirst()), Function.Type.ANYTHING));
        functions.put("len", Function.of(in -> length(in.getFirst()), Function.Type.ANYTHING));
        functions.put("index", Function.of(in -> element(in), Function.Type.ANYTHING, Function.Type.NUMBER));
        functions.put("print", Function.ofMany(in -> joined(in, "")));
        functions.put("println", Function.ofMany(in -> joined(in, " ") + "\n"));
        functions.put("printf", Function.ofMany(PlainFunctions::format));
        functions.put(
                "eq", Function.ofMany(in -> in.stream().skip(1).anyMatch(each -> Objects.equals(in.getFirst(), each))));
        functions.put("ne", compare(result -> result != 0));
        functions.put("lt", compare(result -> result < 0));
        functions.put("le", compare(result -> result <= 0));
        functions.put("gt", compare(result -> result > 0));
        functions.put("ge", compare(result -> result >= 0));
        return functions;
    }

    /** Returns the first value with the wanted truth value, or else the last value. */
    private static @Nullable Object first(List<@Nullable Object> values, boolean expected) throws TemplateException {
        if (values.isEmpty()) {
            throw new TemplateException("wrong number of args: want at least 1 got 0");
        }
        for (Object value : values) {
            if (Values.isTrue(value) == expected) {
                return value;
            }
        }
        return values.getLast();
    }

    private static long length(@Nullable Object of) throws TemplateException {
        return switch (of) {
            case String text -> text.length();
            case Addresses addresses -> addresses.all().size();
            case null, default -> throw new TemplateException("len of type " + Values.type(of));
        };
    }

    private static InterfaceAddress element(List<@Nullable Object> in) throws TemplateException {
        long at = Long.parseLong(String.valueOf(in.get(1)));
        if (!(in.getFirst() instanceof Addresses addresses)) {
            throw new TemplateException("can't index item of type " + Values.type(in.getFirst()));
        }
        if (at < 0 || at >= addresses.all().size()) {
            throw new TemplateException("index out of range: " + at);
        }
        return addresses.all().get((int) at);
    }

    private static Function compare(IntPredicate expected) {
        return Function.of(
                in -> {
                    Object one = in.get(0);
                    Object other = in.get(1);
                    if (one instanceof Long left && other instanceof Long right) {
                        return expected.test(left.compareTo(right));
                    }
                    if (one instanceof String left && other instanceof String right) {
                        return expected.test(left.compareTo(right));
                    }
                    throw new TemplateException("incompatible types for comparison");
                },
                Function.Type.ANYTHING,
                Function.Type.ANYTHING);
    }

    private static String joined(List<@Nullable Object> values, String separator) {
        return values.stream().map(Values::shown).collect(Collectors.joining(separator));
    }

    /** Supports {@code %s}, {@code %v}, {@code %d} and {@code %%}. */
    private static String format(List<@Nullable Object> in) throws TemplateException {
        if (in.isEmpty() || !(in.getFirst() instanceof String form)) {
            throw new TemplateException("wrong type for value; expected string");
        }
        StringBuilder out = new StringBuilder();
        int next = 1;
        for (int at = 0; at < form.length(); at++) {
            char character = form.charAt(at);
            if (character != '%' || at + 1 == form.length()) {
                out.append(character);
                continue;
            }
            char verb = form.charAt(++at);
            if (verb == '%') {
                out.append('%');
            } else if ("svd".indexOf(verb) >= 0 && next < in.size()) {
                out.append(Values.shown(in.get(next++)));
            } else {
                throw new TemplateException("printf supports only %s, %v and %d, and needs one argument for each");
            }
        }
        return out.toString();
    }
}
