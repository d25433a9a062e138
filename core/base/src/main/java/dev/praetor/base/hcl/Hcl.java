package dev.praetor.base.hcl;

import dev.praetor.base.text.RepeatedKey;
import dev.praetor.base.text.TextProblem;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses HCL 1 with the same results, errors and error positions as Consul 1.21 (config.md section 1, and observed
 * behavior where that is silent). Input that starts with a brace is parsed as HCL's dialect of JSON.
 *
 * <p>Values are {@code Long}, {@code Double}, {@code Boolean}, {@code String}, lists of values, and {@link HclBlocks}
 * for objects. An object directly inside a list is a map. JSON's null is the empty string. Values may nest 200 levels
 * deep.
 */
public final class Hcl {

    /** The maximum input size in bytes. */
    public static final int MAX_LENGTH = 16 * 1024 * 1024;

    public static final int MAX_DEPTH = TokenReader.MAX_DEPTH;

    private Hcl() {}

    /** Returns a syntax error, or {@code null}. Does not convert the values, so their types and ranges do not matter. */
    public static @Nullable TextProblem check(byte[] text) {
        try {
            byte[] lines = boundedLines(text);
            if (isJson(lines)) {
                new JsonParser(lines).check();
            } else {
                new HclParser(lines, false).check();
            }
            return null;
        } catch (HclException invalid) {
            return invalid.problem();
        }
    }

    /**
     * Parses HCL. Keys are in order of first appearance.
     *
     * @throws HclException if the input is invalid
     */
    public static Map<String, Object> parse(byte[] text) throws HclException {
        return TreeBuilder.map("root", items(text, Flattening.WITH_LABELS));
    }

    /**
     * Like {@link #parse}, but for data files. A JSON object whose members are all objects stays intact instead of
     * being split into one block per member.
     *
     * @param repeated receives the keys that are assigned more than once, up to {@link RepeatedKey#MAX_REPORTED}
     * @throws HclException if the input is invalid
     */
    public static Map<String, Object> parseData(byte[] text, List<RepeatedKey> repeated) throws HclException {
        List<Node.Item> items = items(text, Flattening.LISTS_ONLY);
        Map<String, Object> values = TreeBuilder.map("root", items);
        RepeatedKeys.find(items, repeated);
        return values;
    }

    /**
     * Returns the items that Consul reads from the input, in order and with any repeats. Unlike {@link #parse}, this
     * accepts input of which Consul silently drops a part, so use it only for text that Consul may have stored.
     *
     * @throws HclException if Consul rejects the input too, or it {@linkplain HclException#isOverLimit exceeds a limit}
     */
    public static List<HclItem> parseStored(byte[] text) throws HclException {
        byte[] lines = boundedLines(text);
        return HclItem.of(
                isJson(lines)
                        ? Flattening.WITH_LABELS.of(new TolerantJsonParser(lines).parse())
                        : new HclParser(lines, true).parse());
    }

    private static byte[] boundedLines(byte[] text) throws HclException {
        if (text.length > MAX_LENGTH) {
            throw HclException.tooLong(MAX_LENGTH);
        }
        return withoutCarriageReturns(text);
    }

    private static List<Node.Item> items(byte[] text, Flattening flattening) throws HclException {
        byte[] lines = boundedLines(text);
        return isJson(lines) ? flattening.of(new JsonParser(lines).parse()) : parseHcl(lines);
    }

    private static List<Node.Item> parseHcl(byte[] text) throws HclException {
        try {
            return new HclParser(text, false).parse();
        } catch (HclException error) {
            throw UnquotedText.explain(error, text);
        }
    }

    /** Returns whether the text starts like a JSON object. */
    public static boolean isJson(byte[] text) {
        for (byte b : text) {
            if (b == '{') {
                return true;
            }
            if (b != ' ' && (b < '\t' || b > '\r')) {
                return false;
            }
        }
        return false;
    }

    /** A Windows line ending counts as one character. */
    private static byte[] withoutCarriageReturns(byte[] text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(text.length);
        for (int i = 0; i < text.length; i++) {
            if (text[i] != '\r' || i + 1 == text.length || text[i + 1] != '\n') {
                out.write(text[i]);
            }
        }
        return out.toByteArray();
    }
}
