package dev.praetor.base.syntax;

import static java.util.Map.entry;

import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.text.TextProblem;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks HCL 1, the dialect of Consul's and Vault's configuration. Pure. */
final class HclSyntax {

    private static final String NO_VALUE = "expected a value; strings need double quotes";
    private static final String HCL_2 = " in HCL 1. HCL 2 cannot be checked; select the format text for it";
    private static final String NO_BRACE = "expected '}'";
    private static final Reasons REASONS = new Reasons(Map.ofEntries(
            entry("illegal char", "invalid character or escape sequence"),
            entry("illegal octal", "invalid number"),
            entry("illegal hexadecimal", "invalid number"),
            entry("literal not terminated", "a string is not closed"),
            entry("comment not terminated", "a comment is not closed"),
            entry("heredoc not terminated", "a heredoc is not closed"),
            entry("expected '/' for comment", NO_VALUE),
            entry("Unknown token", NO_VALUE),
            entry("no value", NO_VALUE),
            entry("unexpected token while parsing list", NO_VALUE),
            entry("error parsing list", "expected ',' or ']'"),
            entry("key '", "expected '=' or '{' after a key"),
            entry("nested object expected", "expected '{' after a block's labels"),
            entry("object expected closing", NO_BRACE),
            entry("a closing brace is missing", NO_BRACE),
            entry("a comma is missing", "expected ','"),
            entry("expected: ", "expected a key"),
            entry("no object keys", "expected a key"),
            entry("nested more than", "nested more than " + Hcl.MAX_DEPTH + " levels deep"),
            entry("longer than", "longer than " + Hcl.MAX_LENGTH + " bytes")));

    private HclSyntax() {}

    static @Nullable SyntaxError check(byte[] text) {
        TextProblem problem = Hcl.check(text);
        if (problem == null) {
            return null;
        }
        String reason = REASONS.of(problem.detail());
        // An HCL 2 expression looks like any of these mistakes to the parser.
        boolean mayBeHcl2 = !reason.startsWith("nested more") && !reason.startsWith("longer than");
        return new SyntaxError(Syntax.HCL, problem.position(), mayBeHcl2 ? reason + HCL_2 : reason);
    }
}
