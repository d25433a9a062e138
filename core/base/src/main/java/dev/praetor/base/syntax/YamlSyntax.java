package dev.praetor.base.syntax;

import static java.util.Map.entry;

import dev.praetor.base.text.TextPosition;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/** Checks YAML from the parser's events, so that it builds no objects, expands no aliases and does not recurse. Pure. */
final class YamlSyntax {

    private static final String NO_COLON = "could not find expected ':'";
    private static final String END = "found unexpected end of stream";
    private static final String SEPARATOR = "found unexpected document separator";
    private static final String TAB = "indent with spaces, not tabs";
    private static final String ESCAPE = "invalid escape sequence; use single quotes for text with backslashes";
    private static final String UNCLOSED = "a quoted string is not closed";
    private static final Reasons REASONS = new Reasons(Map.ofEntries(
            entry(NO_COLON, "expected ':' and a space after this key"),
            entry(END, UNCLOSED),
            entry(SEPARATOR, UNCLOSED),
            entry("mapping values are not", "unexpected ':'; check the indentation, or quote the value"),
            entry("mapping keys are not", "unexpected '?'; quote the value"),
            entry("sequence entries are not", "unexpected '-'; start a list on a new line, or quote the value"),
            entry("expected <block end>", "wrong indentation, or text after the end of a value"),
            entry("expected '<document start>'", "wrong indentation, or text after the end of a value"),
            entry("expected ',' or ']'", "expected ',' or ']'"),
            entry("expected ',' or '}'", "expected ',' or '}'"),
            entry("expected the node content", "expected a value"),
            entry("found unknown escape", ESCAPE),
            entry("expected escape sequence", ESCAPE)));

    private YamlSyntax() {}

    static @Nullable SyntaxError check(String text) {
        for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            if (!StreamReader.isPrintable(text.codePointAt(at))) {
                byte[] before = text.substring(0, at).getBytes(StandardCharsets.UTF_8);
                return new SyntaxError(
                        Syntax.YAML, TextPosition.of(before, before.length), "control characters are not allowed");
            }
        }
        // The reader copies the current token whenever it refills its buffer, which is quadratic for a long one.
        LoadSettings settings = LoadSettings.builder()
                .setBufferSize(text.length() + 1)
                .setCodePointLimit(Integer.MAX_VALUE)
                .build();
        StreamReader reader = new StreamReader(settings, text);
        YamlStructure structure = new YamlStructure();
        try {
            ParserImpl parser = new ParserImpl(settings, reader);
            boolean mayConflict = false;
            while (parser.hasNext()) {
                Event event = parser.next();
                String reason = structure.accept(event);
                if (reason != null) {
                    return error(event.getStartMark(), reason);
                }
                // A conflict between two lists parses as an unquoted string. A marker within a string is just text.
                mayConflict |= event instanceof ScalarEvent scalar
                        && scalar.isPlain()
                        && scalar.getValue().startsWith(ConflictMarkers.OPENING);
            }
            return mayConflict ? ConflictMarkers.check(Syntax.YAML, text.getBytes(StandardCharsets.UTF_8)) : null;
        } catch (MarkedYamlEngineException invalid) {
            return explain(invalid);
        } catch (RuntimeException invalid) {
            // For example, an escape sequence beyond Unicode's range.
            return error(reader.getMark(), "unexpected text");
        }
    }

    private static SyntaxError explain(MarkedYamlEngineException invalid) {
        String problem = String.valueOf(invalid.getProblem());
        if (problem.contains("(TAB)")) {
            return error(invalid.getProblemMark(), TAB);
        }
        if (problem.contains("cannot start any token")) {
            return error(invalid.getProblemMark(), "a value cannot start with this character; quote the value");
        }
        // The parser notices these long after the place to fix.
        boolean late = problem.equals(NO_COLON) || problem.equals(END) || problem.equals(SEPARATOR);
        return error(late ? invalid.getContextMark() : invalid.getProblemMark(), REASONS.of(problem));
    }

    private static SyntaxError error(Optional<Mark> mark, String reason) {
        return mark.map(at -> new SyntaxError(Syntax.YAML, at.getLine() + 1, at.getColumn() + 1, reason))
                .orElseGet(() -> new SyntaxError(Syntax.YAML, 1, 1, reason));
    }
}
