package dev.praetor.check;

import dev.praetor.base.Bytes;
import java.nio.charset.StandardCharsets;

/** Formats and truncates check output (semantics.md 5.8). Pure. */
public final class Output {

    public static final String TTL_EXPIRED = "TTL expired";

    private Output() {}

    /** Returns a check's output limit in bytes. A definition can lower the agent's limit but not raise it. */
    public static int maximum(int definedLimit, int agentLimit) {
        return definedLimit > 0 ? Math.min(definedLimit, agentLimit) : agentLimit;
    }

    /** Returns the output of a TTL check that has expired. */
    public static String expired(String lastOutput) {
        return lastOutput.isEmpty()
                ? TTL_EXPIRED
                : TTL_EXPIRED + " (last output before timeout follows): " + lastOutput;
    }

    /** Truncates the output of a TTL update, keeping its start and appending the total size. */
    public static String truncateHead(String output, int maximum) {
        byte[] bytes = output.getBytes(StandardCharsets.UTF_8);
        if (bytes.length <= maximum) {
            return output;
        }
        return Bytes.copyOf(bytes, 0, maximum).utf8() + " ... (captured " + maximum + " of " + bytes.length + " bytes)";
    }

    /** Formats the tail of a command's output, preceded by the total size if it was truncated. */
    static String formatTail(Tail tail) {
        if (!tail.isTruncated()) {
            return tail.text();
        }
        return "Captured " + tail.retainedBytes() + " of " + tail.total() + " bytes\n...\n" + tail.text();
    }
}
