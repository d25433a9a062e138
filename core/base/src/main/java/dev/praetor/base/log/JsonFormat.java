package dev.praetor.base.log;

import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.event.KeyValuePair;

/** The hclog JSON format: one object per line, with sorted keys and unquoted numbers and booleans. */
final class JsonFormat implements LogFormat {

    private static final String HEX = "0123456789abcdef";

    @Override
    public void append(StringBuilder out, LogLine line) {
        Map<String, Object> fields = new TreeMap<>();
        for (KeyValuePair pair : line.pairs()) {
            fields.put(pair.key, pair.value == null ? "null" : pair.value);
        }
        StringBuilder time = new StringBuilder(32);
        Timestamps.append(time, line.time(), ZoneId.systemDefault(), 6, true);
        fields.put("@timestamp", time);
        fields.put("@level", line.level().name().toLowerCase(Locale.ROOT));
        fields.put("@module", line.module());
        fields.put("@message", line.message());
        char separator = '{';
        for (Map.Entry<String, Object> field : fields.entrySet()) {
            appendQuoted(out.append(separator), field.getKey());
            out.append(':');
            Object value = field.getValue();
            if (value instanceof Number || value instanceof Boolean) {
                out.append(value);
            } else if (value instanceof List<?> list) {
                appendList(out, list);
            } else {
                appendQuoted(out, value.toString());
            }
            separator = ',';
        }
        out.append("}\n");
    }

    private static void appendList(StringBuilder out, List<?> items) {
        char separator = '[';
        for (Object item : items) {
            appendQuoted(out.append(separator), String.valueOf(item));
            separator = ',';
        }
        out.append(items.isEmpty() ? "[]" : "]");
    }

    private static void appendQuoted(StringBuilder out, String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    if (c < ' ' || (c >= 0x7f && c < 0xa0)) {
                        out.append("\\u00").append(HEX.charAt(c >> 4)).append(HEX.charAt(c & 15));
                    } else if (c == '\u2028' || c == '\u2029') {
                        // Some readers treat these as line breaks.
                        out.append(c == '\u2028' ? "\\u2028" : "\\u2029");
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        out.append('"');
    }
}
