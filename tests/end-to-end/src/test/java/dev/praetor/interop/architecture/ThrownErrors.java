package dev.praetor.interop.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import dev.praetor.model.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Finds the errors that the sources create, with their declared code and the constant parts of their message. */
final class ThrownErrors {

    /** @param message has {@link #VARIABLE} in place of each part that is not constant */
    record Thrown(String file, ErrorCode code, String message) {}

    private static final String VARIABLE = "…";
    private static final String TYPES = "(Submission\\.)?NotAccepted|(Rpc|TryAgain|CommandRejected)Exception";
    private static final Pattern RELEVANT =
            Pattern.compile("new (" + TYPES + ")\\(|public static final String |interface ");

    private final Map<String, ExpressionTree> constants = new HashMap<>();
    private final List<Map.Entry<String, NewClassTree>> creations = new ArrayList<>();

    private ThrownErrors() {}

    /** Omits errors that pass on another error's code, or whose message starts with a variable. */
    static List<Thrown> in(List<Path> sources) throws IOException {
        List<Path> relevant = new ArrayList<>();
        for (Path source : sources) {
            if (RELEVANT.matcher(Files.readString(source)).find()) {
                relevant.add(source);
            }
        }
        ThrownErrors errors = new ThrownErrors();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(relevant));
            task.parse().forEach(errors::scan);
        }
        return errors.creations.stream()
                .flatMap(creation -> errors.evaluate(creation.getKey(), creation.getValue()))
                .toList();
    }

    private void scan(CompilationUnitTree unit) {
        String file =
                Path.of(unit.getSourceFile().getName()).getFileName().toString().replace(".java", "");
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitVariable(VariableTree variable, Void unused) {
                if (variable.getInitializer() != null
                        && variable.getName().toString().matches("[A-Z_]+")) {
                    constants.put(file + "." + variable.getName(), variable.getInitializer());
                }
                return super.visitVariable(variable, null);
            }

            @Override
            public Void visitNewClass(NewClassTree creation, Void unused) {
                if (creation.getIdentifier().toString().matches(TYPES)) {
                    creations.add(Map.entry(file, creation));
                }
                return super.visitNewClass(creation, null);
            }
        }.scan(unit, null);
    }

    private Stream<Thrown> evaluate(String file, NewClassTree creation) {
        List<? extends ExpressionTree> arguments = creation.getArguments();
        String declared =
                arguments.size() == 1 ? "ErrorCode.OTHER" : arguments.getFirst().toString();
        if (!declared.matches("ErrorCode\\.[A-Z_]+")) {
            return Stream.of();
        }
        ErrorCode code = ErrorCode.valueOf(declared.substring("ErrorCode.".length()));
        return values(file, arguments.getLast())
                .filter(message -> !message.startsWith(VARIABLE))
                .map(message -> new Thrown(file, code, message));
    }

    private Stream<String> values(String file, ExpressionTree expression) {
        return switch (expression) {
            case LiteralTree literal -> Stream.of(String.valueOf(literal.getValue()));
            case ParenthesizedTree inner -> values(file, inner.getExpression());
            case ConditionalExpressionTree choice ->
                Stream.concat(values(file, choice.getTrueExpression()), values(file, choice.getFalseExpression()));
            case BinaryTree sum ->
                values(file, sum.getLeftOperand())
                        .flatMap(left -> values(file, sum.getRightOperand()).map(right -> left + right));
            case IdentifierTree name -> constant(file, name.toString());
            case MemberSelectTree name ->
                constant(name.getExpression().toString(), name.getIdentifier().toString());
            default -> Stream.of(VARIABLE);
        };
    }

    private Stream<String> constant(String file, String name) {
        ExpressionTree value = constants.get(file + "." + name);
        return value == null ? Stream.of(VARIABLE) : values(file, value);
    }
}
