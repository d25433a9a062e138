package dev.praetor.model.query.template;

import java.util.function.Function;

/**
 * A type-checked expression.
 *
 * @param evaluation computes the value, or throws {@link TemplateException}
 */
record Formula(Type type, Function<Scope, Object> evaluation) {

    Object in(Scope scope) {
        return evaluation.apply(scope);
    }

    boolean evaluateCondition(Scope scope) {
        return (Boolean) in(scope);
    }

    String text(Scope scope) {
        return (String) in(scope);
    }

    long whole(Scope scope) {
        return (Long) in(scope);
    }

    double decimal(Scope scope) {
        return (Double) in(scope);
    }
}
