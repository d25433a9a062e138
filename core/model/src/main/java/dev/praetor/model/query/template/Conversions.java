package dev.praetor.model.query.template;

import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.go.GoParseException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Implicit type conversions. */
final class Conversions {

    private Conversions() {}

    /** Converts a formula to another type, or returns {@code null} if there is no conversion. */
    static @Nullable Formula to(Type expected, Formula formula) {
        if (formula.type() == expected) {
            return formula;
        }
        Function<Scope, Object> converted = switch (expected) {
            case STRING -> scope -> text(formula.evaluate(scope));
            case INT ->
                switch (formula.type()) {
                    case FLOAT -> scope -> (long) formula.evaluateFloat(scope);
                    case STRING ->
                        parsed(formula, "__builtin_StringToInt", text -> GoNumbers.parseIntAnyBase(text, 64));
                    default -> null;
                };
            case FLOAT ->
                switch (formula.type()) {
                    case INT -> scope -> (double) formula.evaluateInt(scope);
                    case STRING -> parsed(formula, "__builtin_StringToFloat", GoNumbers::parseFloat);
                    default -> null;
                };
            case BOOL ->
                formula.type() == Type.STRING ? parsed(formula, "__builtin_StringToBool", GoNumbers::parseBool) : null;
        };
        return converted == null ? null : new Formula(expected, converted);
    }

    private static String text(Object value) {
        return value instanceof Double number ? GoNumbers.general(number) : value.toString();
    }

    /** Errors name the conversion as Consul's do. */
    private static Function<Scope, Object> parsed(Formula formula, String name, Function<String, Object> parser) {
        return scope -> {
            try {
                return parser.apply(formula.evaluateString(scope));
            } catch (GoParseException invalid) {
                throw new TemplateException(name + ": " + invalid.getMessage());
            }
        };
    }
}
