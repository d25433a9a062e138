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
final class BuiltinFunctions {

    private BuiltinFunctions() {}

    static Map<String, Function> byName() {
        Map<String, Function> functions = new HashMap<>();
        functions.put("and", Function.ofVariadic(args -> first(args, false)));
        functions.put("or", Function.ofVariadic(args -> first(args, true)));
        functions.put("not", Function.of(args -> !Values.isTrue(args.getFirst()), Function.Type.ANYTHING));
        functions.put("len", Function.of(args -> length(args.getFirst()), Function.Type.ANYTHING));
        functions.put("index", Function.of(args -> element(args), Function.Type.ANYTHING, Function.Type.NUMBER));
        functions.put("print", Function.ofVariadic(args -> joined(args, "")));
        functions.put("println", Function.ofVariadic(args -> joined(args, " ") + "\n"));
        functions.put("printf", Function.ofVariadic(BuiltinFunctions::format));
        functions.put(
                "eq",
                Function.ofVariadic(
                        args -> args.stream().skip(1).anyMatch(each -> Objects.equals(args.getFirst(), each))));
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

    private static long length(@Nullable Object operand) throws TemplateException {
        return switch (operand) {
            case String text -> text.length();
            case Addresses addresses -> addresses.all().size();
            case List<?> list -> list.size();
            case null, default -> throw new TemplateException("len of type " + Values.type(operand));
        };
    }

    private static Object element(List<@Nullable Object> args) throws TemplateException {
        long index = Long.parseLong(String.valueOf(args.get(1)));
        List<?> elements = Values.elements(args.getFirst());
        if (elements == null) {
            throw new TemplateException("can't index item of type " + Values.type(args.getFirst()));
        }
        if (index < 0 || index >= elements.size()) {
            throw new TemplateException("index out of range: " + index);
        }
        return elements.get((int) index);
    }

    private static Function compare(IntPredicate expected) {
        return Function.of(
                args -> {
                    Object a = args.get(0);
                    Object b = args.get(1);
                    if (a instanceof Long left && b instanceof Long right) {
                        return expected.test(left.compareTo(right));
                    }
                    if (a instanceof String left && b instanceof String right) {
                        return expected.test(left.compareTo(right));
                    }
                    throw new TemplateException("incompatible types for comparison");
                },
                Function.Type.ANYTHING,
                Function.Type.ANYTHING);
    }

    private static String joined(List<@Nullable Object> values, String separator) {
        return values.stream().map(Values::format).collect(Collectors.joining(separator));
    }

    /** Supports {@code %s}, {@code %v}, {@code %d} and {@code %%}. */
    private static String format(List<@Nullable Object> args) throws TemplateException {
        if (args.isEmpty() || !(args.getFirst() instanceof String pattern)) {
            throw new TemplateException("wrong type for value; expected string");
        }
        StringBuilder out = new StringBuilder();
        int next = 1;
        for (int index = 0; index < pattern.length(); index++) {
            char character = pattern.charAt(index);
            if (character != '%' || index + 1 == pattern.length()) {
                out.append(character);
                continue;
            }
            char verb = pattern.charAt(++index);
            if (verb == '%') {
                out.append('%');
            } else if ("svd".indexOf(verb) >= 0 && next < args.size()) {
                out.append(Values.format(args.get(next++)));
            } else {
                throw new TemplateException("printf supports only %s, %v and %d, and needs one argument for each");
            }
        }
        return out.toString();
    }
}
