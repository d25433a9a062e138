package dev.praetor.agent.config.template;

import java.util.List;

/** A part of a template. Immutable. */
sealed interface Part {

    /** Literal text outside actions. */
    record Text(String text) implements Part {}

    /** An action whose result is printed, unless it sets a variable. */
    record Output(Operand.Pipeline pipeline) implements Part {}

    /** {@code if}, {@code with} or {@code range}, up to its {@code end}. */
    record Block(Kind kind, Operand.Pipeline pipeline, List<Part> body, List<Part> elseBody) implements Part {

        enum Kind {
            IF,
            WITH,
            RANGE
        }
    }
}
