package dev.praetor.model.query.template;

import java.util.ArrayList;
import java.util.List;

/** Type-checks expressions and compiles them to formulas. */
final class TypeChecker {

    private TypeChecker() {}

    /**
     * Compiles an expression whose names have been checked.
     *
     * @throws TemplateException {@code At column 3, line 1: …} on a type mismatch
     */
    static Formula of(Expression expression) {
        return switch (expression) {
            case Expression.Constant constant -> new Formula(constant.type(), _ -> constant.value());
            case Expression.Variable variable -> new Formula(Type.STRING, scope -> scope.variable(variable.name()));
            case Expression.Element element -> throw element(element);
            case Expression.Call call -> match(call);
            case Expression.Operation operation -> operation(operation);
            case Expression.Conditional choice -> choice(choice);
            case Expression.Interpolation joined -> joined(joined);
        };
    }

    private static TemplateException errorAt(Position position, String message) {
        return new TemplateException("At column " + position.column() + ", line " + position.line() + ": " + message);
    }

    private static TemplateException element(Expression.Element element) {
        of(element.key());
        return errorAt(element.position(), "invalid index operation into non-indexable type: TypeString");
    }

    private static Formula match(Expression.Call call) {
        Formula argument = of(call.arguments().getFirst());
        Formula number = Conversions.to(Type.INT, argument);
        if (number == null) {
            throw errorAt(
                    call.position(),
                    "match: argument 1 should be type int, got "
                            + argument.type().description());
        }
        return new Formula(Type.STRING, scope -> scope.group(number.evaluateInt(scope)));
    }

    private static Formula operation(Expression.Operation operation) {
        Formula left = of(operation.left());
        Formula right = of(operation.right());
        try {
            return Operations.of(operation.operator(), left, right);
        } catch (TemplateException e) {
            throw errorAt(operation.position(), e.message());
        }
    }

    private static Formula choice(Expression.Conditional choice) {
        Formula condition = of(choice.condition());
        Formula whenTrue = of(choice.whenTrue());
        Formula whenFalse = of(choice.whenFalse());
        Formula boolCondition = Conversions.to(Type.BOOL, condition);
        if (boolCondition == null) {
            throw errorAt(
                    choice.position(),
                    "condition must be type bool, not " + condition.type().description());
        }
        // A string branch is converted to the other branch's type.
        Type type = whenTrue.type() == Type.STRING ? whenFalse.type() : whenTrue.type();
        Formula first = Conversions.to(type, whenTrue);
        Formula second = Conversions.to(type, whenFalse);
        if (first == null || second == null) {
            throw errorAt(
                    choice.position(),
                    "true and false expression types must match; have "
                            + whenTrue.type().description() + " and "
                            + whenFalse.type().description());
        }
        return new Formula(type, scope -> {
            boolean isTrue = boolCondition.evaluateCondition(scope);
            Object one = first.evaluate(scope);
            Object other = second.evaluate(scope);
            return isTrue ? one : other;
        });
    }

    private static Formula joined(Expression.Interpolation joined) {
        List<Formula> parts = new ArrayList<>();
        for (Expression part : joined.parts()) {
            Formula text = Conversions.to(Type.STRING, of(part));
            if (text != null) {
                parts.add(text);
            }
        }
        return new Formula(Type.STRING, scope -> {
            StringBuilder text = new StringBuilder();
            parts.forEach(part -> text.append(part.evaluateString(scope)));
            return text.toString();
        });
    }
}
