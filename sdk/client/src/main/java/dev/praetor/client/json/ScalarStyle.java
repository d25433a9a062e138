package dev.praetor.client.json;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Writes a changed scalar in the style of the one that it replaces. */
final class ScalarStyle {

    private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,99}(\\.\\d{1,99})?");

    /** Words, URLs, durations and IP addresses, which every YAML version reads as strings without quotes. */
    private static final Pattern PLAIN = Pattern.compile(
            "(?i)(?!(?:true|false|yes|no|on|off|y|n|null)$)[a-z/][\\w./:-]*(?<!:)|\\d[\\d.]*[hmsun][\\w.]*|\\d+(\\.\\d+){2,3}");

    private ScalarStyle() {}

    /** Returns a string as YAML, with quotes only if necessary. */
    static String yaml(String text) {
        return PLAIN.matcher(text).matches() ? text : JsonText.write(text);
    }

    /** @param old the source text of the stored value, with its quotes; empty if there is none */
    static String write(Update update, String old, boolean yaml) {
        Object tree = update.tree();
        boolean quoted = old.startsWith("\"") || old.startsWith("'");
        if (tree instanceof String text && yaml && !quoted) {
            // Untyped maps hold YAML's numbers and booleans as strings.
            return update.adapter() == null && isLiteral(old) && isLiteral(text) ? text : yaml(text);
        }
        String bare = quoted ? old.substring(1, old.length() - 1) : old;
        String json = JsonText.write(tree);
        // The scale of a BigDecimal is part of its value.
        if (tree instanceof Number
                && !(tree instanceof BigDecimal)
                && DECIMAL.matcher(bare).matches()) {
            BigDecimal number = new BigDecimal(json).stripTrailingZeros();
            json = number.setScale(Math.max(number.scale(), new BigDecimal(bare).scale()))
                    .toPlainString();
        }
        return quoted && update.adapter() != null && isLiteral(json) ? old.charAt(0) + json + old.charAt(0) : json;
    }

    private static boolean isLiteral(String text) {
        return text.equals("true")
                || text.equals("false")
                || DECIMAL.matcher(text).matches();
    }
}
