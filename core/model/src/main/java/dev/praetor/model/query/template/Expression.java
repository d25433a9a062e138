package dev.praetor.model.query.template;

import java.util.List;

/** The syntax tree of a template. Each node has a position for error messages. */
sealed interface Expression {

    Position position();

    /** A literal. */
    record Constant(Type type, Object value, Position position) implements Expression {}

    record Variable(String name, Position position) implements Expression {}

    /** {@code list[key]}: there are no lists, so this is always an error. */
    record Element(Variable target, Expression key, Position position) implements Expression {}

    record Call(String function, List<Expression> arguments, Position position) implements Expression {}

    record Operation(String operator, Expression left, Expression right, Position position) implements Expression {}

    /** {@code condition ? whenTrue : whenFalse}. */
    record Conditional(Expression condition, Expression whenTrue, Expression whenFalse, Position position)
            implements Expression {}

    /** A string with interpolations. */
    record Interpolation(List<Expression> parts, Position position) implements Expression {}
}
