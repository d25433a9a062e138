package dev.praetor.model.query.template;

import java.util.function.BiFunction;
import java.util.function.IntPredicate;

/**
 * Arithmetic, comparison and logical operators. Both operands are always evaluated, even for {@code &&} and {@code ||}.
 */
final class Operations {

    private Operations() {}

    /**
     * @throws TemplateException without a position, if the operand types are invalid
     */
    static Formula of(String operator, Formula left, Formula right) {
        return switch (operator) {
            case "&&" -> logic(left, right, (first, second) -> first && second);
            case "||" -> logic(left, right, (first, second) -> first || second);
            case "==" -> comparison(left.type(), left, right, order -> order == 0);
            case "!=" -> comparison(left.type(), left, right, order -> order != 0);
            case "<" -> comparison(numeric(left, right), left, right, order -> order < 0);
            case "<=" -> comparison(numeric(left, right), left, right, order -> order <= 0);
            case ">" -> comparison(numeric(left, right), left, right, order -> order > 0);
            case ">=" -> comparison(numeric(left, right), left, right, order -> order >= 0);
            default -> arithmetic(operator, left, right);
        };
    }

    private static Type numeric(Formula left, Formula right) {
        return left.type() == Type.FLOAT || right.type() == Type.FLOAT ? Type.FLOAT : Type.INT;
    }

    private static Formula logic(Formula left, Formula right, BiFunction<Boolean, Boolean, Boolean> operation) {
        Formula first = bool(left);
        Formula second = bool(right);
        return new Formula(
                Type.BOOL, scope -> operation.apply(first.evaluateCondition(scope), second.evaluateCondition(scope)));
    }

    private static Formula bool(Formula operand) {
        Formula converted = Conversions.to(Type.BOOL, operand);
        if (converted == null) {
            throw new TemplateException("logical operators require boolean operands, not "
                    + operand.type().goName());
        }
        return converted;
    }

    private static Formula operand(int number, Type expected, Formula operand) {
        Formula converted = Conversions.to(expected, operand);
        if (converted == null) {
            throw new TemplateException("operand " + number + " should be " + expected.goName() + ", got "
                    + operand.type().goName());
        }
        return converted;
    }

    private static Formula comparison(Type type, Formula left, Formula right, IntPredicate predicate) {
        Formula first = operand(1, type, left);
        Formula second = operand(2, type, right);
        return new Formula(Type.BOOL, scope -> predicate.test(order(type, first, second, scope)));
    }

    private static int order(Type type, Formula left, Formula right, Scope scope) {
        return switch (type) {
            case BOOL -> Boolean.compare(left.evaluateCondition(scope), right.evaluateCondition(scope));
            case STRING -> left.evaluateString(scope).compareTo(right.evaluateString(scope));
            case INT -> Long.compare(left.evaluateInt(scope), right.evaluateInt(scope));
            case FLOAT -> Double.compare(left.evaluateFloat(scope), right.evaluateFloat(scope));
        };
    }

    private static Formula arithmetic(String operator, Formula left, Formula right) {
        Type type = numeric(left, right);
        Formula first = operand(1, type, left);
        Formula second = operand(2, type, right);
        if (type == Type.INT) {
            return new Formula(
                    type, scope -> intArithmetic(operator, first.evaluateInt(scope), second.evaluateInt(scope)));
        }
        if (operator.equals("%")) {
            throw new TemplateException("modulo cannot be used with floats");
        }
        return new Formula(
                type, scope -> floatArithmetic(operator, first.evaluateFloat(scope), second.evaluateFloat(scope)));
    }

    private static long intArithmetic(String operator, long left, long right) {
        if (right == 0 && (operator.equals("/") || operator.equals("%"))) {
            throw new TemplateException("__builtin_IntMath: divide by zero");
        }
        return switch (operator) {
            case "+" -> left + right;
            case "-" -> left - right;
            case "*" -> left * right;
            case "/" -> left / right;
            default -> left % right;
        };
    }

    private static double floatArithmetic(String operator, double left, double right) {
        return switch (operator) {
            case "+" -> left + right;
            case "-" -> left - right;
            case "*" -> left * right;
            default -> left / right;
        };
    }
}
