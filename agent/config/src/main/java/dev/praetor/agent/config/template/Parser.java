package dev.praetor.agent.config.template;

import dev.praetor.agent.config.template.Operand.Command;
import dev.praetor.agent.config.template.Operand.Pipeline;
import dev.praetor.agent.config.template.Token.Kind;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.go.GoUnquote;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses Go's {@code text/template} grammar, except named templates. Each instance is used once. */
final class Parser {

    /** The maximum nesting depth of blocks and parentheses. */
    private static final int MAX_DEPTH = 50;

    private final String template;
    private final List<Token> tokens;
    private final Set<String> functions;
    private final List<String> variables = new ArrayList<>(List.of("$"));
    private int cursor;
    private int depth;

    private Parser(String template, Set<String> functions) throws TemplateException {
        this.template = template;
        this.tokens = Lexer.read(template);
        this.functions = functions;
    }

    /**
     * Parses a template.
     *
     * @param functions the names of the available functions
     */
    static List<Part> parse(String template, Set<String> functions) throws TemplateException {
        Parser parser = new Parser(template, functions);
        List<Part> parts = parser.parts();
        if (parser.peek().kind() != Kind.END) {
            throw parser.syntaxError(
                    "unexpected {{" + parser.tokens.get(parser.cursor + 1).text() + "}}");
        }
        return parts;
    }

    /** Parts up to {@code else}, {@code end} or the end of the template. */
    private List<Part> parts() throws TemplateException {
        List<Part> parts = new ArrayList<>();
        while (peek().kind() != Kind.END && !opens("end") && !opens("else")) {
            Token token = next();
            if (token.kind() == Kind.TEXT) {
                parts.add(new Part.Text(token.text()));
            } else {
                parts.add(action());
            }
        }
        return parts;
    }

    private boolean opens(String word) {
        return peek().kind() == Kind.OPEN && tokens.get(cursor + 1).is(word);
    }

    private Part action() throws TemplateException {
        Token word = peek();
        if (word.is("if") || word.is("with") || word.is("range")) {
            next();
            return block(Part.Block.Kind.valueOf(word.text().toUpperCase(Locale.ROOT)));
        }
        Part.Output output = new Part.Output(pipeline("command"));
        expectClose();
        return output;
    }

    private Part.Block block(Part.Block.Kind kind) throws TemplateException {
        enter();
        int scope = variables.size();
        Pipeline pipeline = pipeline(kind.name().toLowerCase(Locale.ROOT));
        expectClose();
        List<Part> body = parts();
        List<Part> elseBody = List.of();
        if (opens("else")) {
            cursor += 2;
            if (peek().is("if") || peek().is("with")) {
                // "else if" starts a nested block that shares the outer "end".
                Token word = next();
                elseBody = List.of(block(Part.Block.Kind.valueOf(word.text().toUpperCase(Locale.ROOT))));
                return leave(scope, new Part.Block(kind, pipeline, body, elseBody));
            }
            expectClose();
            elseBody = parts();
        }
        if (!opens("end")) {
            throw syntaxError("unexpected EOF");
        }
        cursor += 2;
        expectClose();
        return leave(scope, new Part.Block(kind, pipeline, body, elseBody));
    }

    private Part.Block leave(int scope, Part.Block block) {
        variables.subList(scope, variables.size()).clear();
        depth--;
        return block;
    }

    private void enter() throws TemplateException {
        depth++;
        if (depth > MAX_DEPTH) {
            throw syntaxError("more than " + MAX_DEPTH + " nested blocks and parentheses");
        }
    }

    private Pipeline pipeline(String context) throws TemplateException {
        int position = peek().position();
        List<String> targets = targets();
        boolean declares = !targets.isEmpty() && next().is(":=");
        List<Command> commands = new ArrayList<>();
        do {
            Command command = command(context);
            if (!commands.isEmpty() && command.operands().getFirst() instanceof Operand.Constant) {
                throw syntaxError("non executable command in pipeline stage " + (commands.size() + 1));
            }
            commands.add(command);
        } while (skip("|"));
        if (declares) {
            variables.addAll(targets);
        }
        return new Pipeline(position, targets, declares, List.copyOf(commands));
    }

    /** Consumes the variables before {@code :=} or {@code =}, but not the operator. */
    private List<String> targets() {
        if (peek().kind() != Kind.VARIABLE) {
            return List.of();
        }
        Token second = tokens.get(cursor + 1);
        if (second.is(":=") || second.is("=")) {
            return List.of(next().text());
        }
        if (second.is(",") && tokens.get(cursor + 2).kind() == Kind.VARIABLE) {
            String first = next().text();
            next();
            return List.of(first, next().text());
        }
        return List.of();
    }

    private Command command(String context) throws TemplateException {
        List<Operand> operands = new ArrayList<>();
        for (Operand operand = operand(); operand != null; operand = operand()) {
            operands.add(operand);
        }
        if (operands.isEmpty()) {
            Token token = peek();
            boolean ends = token.kind() == Kind.CLOSE || token.is("|") || token.is(")");
            throw syntaxError(ends ? "missing value for " + context : unexpected(token));
        }
        Token token = peek();
        if (token.kind() != Kind.CLOSE && !token.is("|") && !token.is(")")) {
            throw syntaxError(unexpected(token));
        }
        return new Command(List.copyOf(operands));
    }

    private static String unexpected(Token token) {
        return "unexpected <" + token.text() + "> in operand";
    }

    private @Nullable Operand operand() throws TemplateException {
        Operand operand = term();
        while (operand != null && peek().kind() == Kind.FIELD && !peek().spaceBefore()) {
            operand =
                    new Operand.Field(operand.position(), operand, next().text().substring(1));
        }
        return operand;
    }

    private @Nullable Operand term() throws TemplateException {
        Token token = peek();
        int position = token.position();
        return switch (token.kind()) {
            case QUOTED -> new Operand.Constant(position, unquoted(next()), token.text());
            case NUMBER -> new Operand.Constant(position, number(next()), token.text());
            case WORD -> word(next());
            case FIELD -> {
                next();
                yield new Operand.Field(
                        position, new Operand.Dot(position), token.text().substring(1));
            }
            case VARIABLE -> {
                if (!variables.contains(token.text())) {
                    throw syntaxError("undefined variable " + GoQuote.quote(token.text()));
                }
                next();
                yield new Operand.Variable(position, token.text());
            }
            case SIGN -> sign(token);
            default -> null;
        };
    }

    private @Nullable Operand sign(Token token) throws TemplateException {
        if (skip(".")) {
            return new Operand.Dot(token.position());
        }
        if (!skip("(")) {
            return null;
        }
        enter();
        Pipeline nested = pipeline("parenthesized pipeline");
        if (!skip(")")) {
            throw syntaxError("unclosed left paren");
        }
        depth--;
        return new Operand.Nested(token.position(), nested);
    }

    private Operand word(Token word) throws TemplateException {
        return switch (word.text()) {
            case "true", "false" ->
                new Operand.Constant(word.position(), word.text().equals("true"), word.text());
            case "nil" -> new Operand.Constant(word.position(), null, "nil");
            default -> {
                if (!functions.contains(word.text())) {
                    throw syntaxError("function " + GoQuote.quote(word.text()) + " not defined");
                }
                yield new Operand.FunctionName(word.position(), word.text());
            }
        };
    }

    private String unquoted(Token token) throws TemplateException {
        try {
            return GoUnquote.unquote(token.text());
        } catch (GoParseException e) {
            throw syntaxError(String.valueOf(e.getMessage()));
        }
    }

    private Long number(Token token) throws TemplateException {
        try {
            return Long.decode(token.text());
        } catch (NumberFormatException e) {
            throw syntaxError("bad number syntax: " + GoQuote.quote(token.text()));
        }
    }

    private void expectClose() throws TemplateException {
        if (peek().kind() != Kind.CLOSE) {
            throw syntaxError(unexpected(peek()));
        }
        next();
    }

    private boolean skip(String sign) {
        boolean found = peek().is(sign);
        cursor += found ? 1 : 0;
        return found;
    }

    private Token peek() {
        return tokens.get(cursor);
    }

    private Token next() {
        return tokens.get(cursor++);
    }

    private TemplateException syntaxError(String message) {
        return TemplateErrors.syntax(template, Math.min(peek().position(), template.length()), message);
    }
}
