package dev.praetor.agent.config.template;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An operand in an action. {@code toString} formats it as in Go's errors. Immutable. */
sealed interface Operand {

    /** Returns the offset of its first character in the template. */
    int position();

    /** A constant: {@code "text"}, {@code 12}, {@code true}, {@code nil}. */
    record Constant(int position, @Nullable Object value, String source) implements Operand {
        @Override
        public String toString() {
            return source;
        }
    }

    /** The name of a function. */
    record FunctionName(int position, String name) implements Operand {
        @Override
        public String toString() {
            return name;
        }
    }

    /** {@code .}: the current value of the template or the innermost {@code with} or {@code range}. */
    record Dot(int position) implements Operand {
        @Override
        public String toString() {
            return ".";
        }
    }

    /** {@code $name}. */
    record Variable(int position, String name) implements Operand {
        @Override
        public String toString() {
            return name;
        }
    }

    /** A pipeline in parentheses. */
    record Nested(int position, Pipeline pipeline) implements Operand {
        @Override
        public String toString() {
            return "(" + pipeline + ")";
        }
    }

    /** A field of a value: {@code .Name}, {@code $x.Name}. */
    record Field(int position, Operand owner, String name) implements Operand {
        @Override
        public String toString() {
            return (owner instanceof Dot ? "" : owner.toString()) + "." + name;
        }
    }

    /** An operand with its arguments. */
    record Command(List<Operand> operands) {

        int position() {
            return operands.getFirst().position();
        }

        @Override
        public String toString() {
            return operands.stream().map(Operand::toString).collect(Collectors.joining(" "));
        }
    }

    /**
     * A chain of commands, each receiving the previous result as its last argument.
     *
     * @param variables the variables that receive the result, if any
     * @param declares whether the pipeline declares the variables
     */
    record Pipeline(int position, List<String> variables, boolean declares, List<Command> commands) {
        @Override
        public String toString() {
            String result = commands.stream().map(Command::toString).collect(Collectors.joining(" | "));
            return variables.isEmpty() ? result : String.join(", ", variables) + (declares ? " := " : " = ") + result;
        }
    }
}
