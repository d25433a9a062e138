package dev.praetor.base.syntax;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.dataformat.toml.TomlFactory;

/**
 * Checks TOML with Jackson's parser, which stops at the first error and takes linear time. The smaller libraries tomlj
 * and JToml can each be stalled by a single value of 500 kB. Pure.
 */
final class TomlSyntax {

    static final int MAX_DEPTH = 200;

    private static final String REPEATED = "this key is already set";
    private static final Reasons REASONS = new Reasons(Map.of(
            "Duplicate key", REPEATED,
            "Table redefined", "this table is already defined",
            "Path into existing", "this key already has a value that is not a table",
            "Unknown token", "expected a key, '=' or a value; strings need quotes",
            "Newline not permitted", "the line ends before a string, key or value is complete",
            "Premature end", "the text ends before a string, key or value is complete",
            "Unknown escape", "invalid escape sequence; use single quotes for text with backslashes",
            "More data after", "expected the end of the line",
            "Invalid number", "invalid number",
            "Document nesting depth", "nested more than " + MAX_DEPTH + " levels deep"));

    private static final TomlFactory PARSERS = TomlFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();

    private TomlSyntax() {}

    static @Nullable SyntaxError check(String text) {
        try {
            // Creating the parser reads the whole document.
            PARSERS.createParser(ObjectReadContext.empty(), text).close();
            return null;
        } catch (JacksonException invalid) {
            String reason = REASONS.of(String.valueOf(invalid.getOriginalMessage()));
            TokenStreamLocation at = invalid.getLocation();
            if (at == null || at.getLineNr() < 1) {
                return new SyntaxError(Syntax.TOML, 1, 1, reason);
            }
            return reason.equals(REPEATED)
                    ? new SyntaxError(Syntax.TOML, lineOfPreviousToken(text, at), 1, reason)
                    : new SyntaxError(Syntax.TOML, at.getLineNr(), at.getColumnNr(), reason);
        } catch (RuntimeException invalid) {
            // For example, an escape sequence beyond the range of an int. The message may quote it.
            return new SyntaxError(Syntax.TOML, 1, 1, "unexpected text");
        }
    }

    /** The parser notices a repeated key at the token after its value, which may be many lines later. */
    private static int lineOfPreviousToken(String text, TokenStreamLocation at) {
        List<String> lines = text.lines().limit(at.getLineNr()).toList();
        for (int number = lines.size(); number > 1; number--) {
            String line = lines.get(number - 1);
            int end = number == at.getLineNr() ? Math.clamp(at.getColumnNr() - 1L, 0, line.length()) : line.length();
            String before = line.substring(0, end).strip();
            if (!before.isEmpty() && !before.startsWith("#")) {
                return number;
            }
        }
        return 1;
    }
}
