package dev.praetor.model.query.template;

import java.util.List;

/** Checks that all variables and functions in an expression are defined. */
final class NameChecker {

    private NameChecker() {}

    /** @throws TemplateException {@code 1:3: unknown function called: x} */
    static void check(Expression expression) {
        switch (expression) {
            case Expression.Constant _ -> {}
            case Expression.Variable variable -> checkVariable(variable);
            case Expression.Element element -> {
                checkVariable(element.target());
                check(element.key());
            }
            case Expression.Call call -> checkCall(call);
            case Expression.Operation operation -> checkAll(List.of(operation.left(), operation.right()));
            case Expression.Conditional choice ->
                checkAll(List.of(choice.condition(), choice.whenTrue(), choice.whenFalse()));
            case Expression.Interpolation joined -> checkAll(joined.parts());
        }
    }

    private static void checkAll(List<Expression> expressions) {
        expressions.forEach(NameChecker::check);
    }

    private static void checkVariable(Expression.Variable variable) {
        if (!Scope.VARIABLES.contains(variable.name())) {
            throw new TemplateException(variable.position() + ": unknown variable accessed: " + variable.name());
        }
    }

    private static void checkCall(Expression.Call call) {
        checkAll(call.arguments());
        if (!call.function().equals(Scope.MATCH)) {
            throw new TemplateException(call.position() + ": unknown function called: " + call.function());
        }
        int count = call.arguments().size();
        if (count != 1) {
            throw new TemplateException(call.position() + ": match: expected 1 arguments, got " + count);
        }
    }
}
