package dev.praetor.agent.config.template;

import dev.praetor.agent.config.template.Operand.Command;
import dev.praetor.agent.config.template.Operand.Pipeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Evaluates a template. Each instance is used once. */
final class Evaluator {

    private record Binding(String name, @Nullable Object value) {}

    private final String template;
    private final Map<String, Function> functions;
    private final List<Binding> variables = new ArrayList<>();
    private final StringBuilder out = new StringBuilder();

    private Evaluator(String template, Map<String, Function> functions) {
        this.template = template;
        this.functions = functions;
    }

    /**
     * Returns a template's output.
     *
     * @param template the source, for error positions
     * @param subject the initial value of dot
     */
    static String run(String template, List<Part> parts, Map<String, Function> functions, Object subject)
            throws TemplateException {
        Evaluator evaluator = new Evaluator(template, functions);
        evaluator.variables.add(new Binding("$", subject));
        evaluator.write(parts, subject);
        return evaluator.out.toString();
    }

    private void write(List<Part> parts, @Nullable Object dot) throws TemplateException {
        for (Part part : parts) {
            switch (part) {
                case Part.Text text -> out.append(text.text());
                case Part.Output output -> {
                    Object value = evaluate(output.pipeline(), dot);
                    if (output.pipeline().variables().isEmpty()) {
                        out.append(Values.format(value));
                    }
                }
                case Part.Block block -> block(block, dot);
            }
        }
    }

    private void block(Part.Block block, @Nullable Object dot) throws TemplateException {
        int scope = variables.size();
        Object value = evaluate(block.pipeline(), dot);
        if (!Values.isTrue(value)) {
            write(block.elseBody(), dot);
        } else if (block.kind() == Part.Block.Kind.RANGE) {
            range(block, value, scope);
        } else {
            write(block.body(), block.kind() == Part.Block.Kind.WITH ? value : dot);
        }
        variables.subList(scope, variables.size()).clear();
    }

    private void range(Part.Block block, @Nullable Object iterable, int scope) throws TemplateException {
        List<?> elements = Values.elements(iterable);
        if (elements == null) {
            Pipeline pipeline = block.pipeline();
            throw error(
                    pipeline.position(), pipeline.toString(), "range can't iterate over " + Values.format(iterable));
        }
        List<String> names = block.pipeline().variables();
        for (int index = 0; index < elements.size(); index++) {
            variables.subList(scope, variables.size()).clear();
            Object element = elements.get(index);
            if (names.size() == 2) {
                variables.add(new Binding(names.getFirst(), (long) index));
            }
            if (!names.isEmpty()) {
                variables.add(new Binding(names.getLast(), element));
            }
            write(block.body(), element);
        }
    }

    private @Nullable Object evaluate(Pipeline pipeline, @Nullable Object dot) throws TemplateException {
        List<@Nullable Object> previous = new ArrayList<>();
        for (Command command : pipeline.commands()) {
            Object value = evaluate(command, dot, previous);
            previous.clear();
            previous.add(value);
        }
        Object value = previous.getFirst();
        for (String name : pipeline.variables()) {
            if (pipeline.declares()) {
                variables.add(new Binding(name, value));
            } else {
                variables.set(indexOfVariable(name), new Binding(name, value));
            }
        }
        return value;
    }

    /** Returns the index of the innermost variable with this name. */
    private int indexOfVariable(String name) {
        int index = variables.size() - 1;
        while (index > 0 && !variables.get(index).name().equals(name)) {
            index--;
        }
        return index;
    }

    /**
     * Evaluates a command.
     *
     * @param previous the result of the previous command; empty for the first
     */
    private @Nullable Object evaluate(Command command, @Nullable Object dot, List<@Nullable Object> previous)
            throws TemplateException {
        Operand first = command.operands().getFirst();
        if (first instanceof Operand.FunctionName function) {
            return call(function, command, dot, previous);
        }
        if (command.operands().size() > 1 || !previous.isEmpty()) {
            throw error(first.position(), first.toString(), "can't give argument to non-function " + first);
        }
        return value(first, dot);
    }

    private @Nullable Object call(
            Operand.FunctionName name, Command command, @Nullable Object dot, List<@Nullable Object> previous)
            throws TemplateException {
        Function function = functions.get(name.name());
        if (function == null) {
            throw error(name.position(), name.name(), "function not defined");
        }
        List<Operand> supplied =
                command.operands().subList(1, command.operands().size());
        int count = supplied.size() + previous.size();
        if (!function.variadic() && count != function.parameters().size()) {
            throw error(
                    name.position(),
                    name.name(),
                    "wrong number of args for " + name + ": want "
                            + function.parameters().size() + " got " + count);
        }
        List<@Nullable Object> arguments = new ArrayList<>();
        for (Operand each : supplied) {
            Object value = value(each, dot);
            check(function, arguments.size(), value, each);
            arguments.add(value);
        }
        for (Object value : previous) {
            check(function, arguments.size(), value, command.operands().getLast());
            arguments.add(value);
        }
        try {
            return function.body().apply(arguments);
        } catch (TemplateException e) {
            throw error(name.position(), command.toString(), "error calling " + name + ": " + e.text());
        }
    }

    private void check(Function function, int index, @Nullable Object value, Operand supplied)
            throws TemplateException {
        if (function.variadic() || function.parameters().get(index).accepts(value)) {
            return;
        }
        Function.Type expected = function.parameters().get(index);
        boolean constant = supplied instanceof Operand.Constant literal && Objects.equals(literal.value(), value);
        String message = !constant
                ? "wrong type for value; expected " + expected.goName() + "; got " + Values.type(value)
                : expected.constant().isEmpty()
                        ? "can't handle " + supplied + " for arg of type " + expected.goName()
                        : "expected " + expected.constant() + "; found " + supplied;
        throw error(supplied.position(), supplied.toString(), message);
    }

    private @Nullable Object value(Operand operand, @Nullable Object dot) throws TemplateException {
        return switch (operand) {
            case Operand.Constant constant -> constant.value();
            case Operand.Dot _ -> dot;
            case Operand.Variable variable ->
                variables.get(indexOfVariable(variable.name())).value();
            case Operand.Nested nested -> evaluate(nested.pipeline(), dot);
            case Operand.FunctionName function -> call(function, new Command(List.of(function)), dot, List.of());
            case Operand.Field field -> field(field, value(field.owner(), dot));
        };
    }

    private Object field(Operand.Field field, @Nullable Object owner) throws TemplateException {
        Object value = owner instanceof Map<?, ?> fields ? fields.get(field.name()) : null;
        if (value != null) {
            return value;
        }
        if (owner instanceof InterfaceAddress address) {
            switch (field.name()) {
                case "Name" -> {
                    return address.interfaceName();
                }
                case "Flags" -> {
                    return address.flagsText();
                }
                case "Type" -> {
                    return Attributes.type(address.subnet());
                }
                case "SockAddr" -> {
                    return address.subnet().toString();
                }
                default -> {
                    // Reported below.
                }
            }
        }
        throw error(
                field.position(),
                field.toString(),
                "can't evaluate field " + field.name() + " in type " + Values.type(owner));
    }

    private TemplateException error(int position, String part, String message) {
        return TemplateErrors.execution(template, position, part, message);
    }
}
