package dev.praetor.model.query.template;

import java.util.function.Function;

/**
 * A type-checked expression.
 *
 * @param evaluation computes the value, or throws {@link TemplateException}
 */
record Formula(Type type, Function<Scope, Object> evaluation) {

    Object evaluate(Scope scope) {
        return evaluation.apply(scope);
    }

    boolean evaluateCondition(Scope scope) {
        return (Boolean) evaluate(scope);
    }

    String evaluateString(Scope scope) {
        return (String) evaluate(scope);
    }

    long evaluateInt(Scope scope) {
        return (Long) evaluate(scope);
    }

    double evaluateFloat(Scope scope) {
        return (Double) evaluate(scope);
    }
}
