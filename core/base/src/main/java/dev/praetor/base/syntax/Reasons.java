package dev.praetor.base.syntax;

import java.util.Map;

/**
 * Replaces a parser's messages, which may quote the input, with fixed text.
 *
 * @param byStart the reasons by the start of the parser's message. No start is a prefix of another
 */
record Reasons(Map<String, String> byStart) {

    String of(String detail) {
        for (Map.Entry<String, String> reason : byStart.entrySet()) {
            if (detail.startsWith(reason.getKey())) {
                return reason.getValue();
            }
        }
        return "unexpected text";
    }
}
