package dev.praetor.cli.format;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Joins key paths like Go's {@code path.Join}: empty and {@code .} segments are dropped, and {@code ..} removes the
 * preceding segment.
 */
public final class GoPath {

    private GoPath() {}

    public static String join(String prefix, String name) {
        Deque<String> parts = new ArrayDeque<>();
        boolean absolute = prefix.startsWith("/");
        for (String part : (prefix + "/" + name).split("/", -1)) {
            if (part.isEmpty() || part.equals(".")) {
                continue;
            }
            if (!part.equals("..")) {
                parts.addLast(part);
            } else if (!parts.isEmpty() && !parts.getLast().equals("..")) {
                parts.removeLast();
            } else if (!absolute) {
                parts.addLast(part);
            }
        }
        return (absolute ? "/" : "") + String.join("/", parts);
    }
}
