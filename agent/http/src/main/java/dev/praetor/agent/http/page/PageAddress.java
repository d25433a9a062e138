package dev.praetor.agent.http.page;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A path relative to the web UI's root. Immutable.
 *
 * @param name the normalized path, with no empty, {@code .} or {@code ..} segments, so it cannot escape a directory;
 *     empty for the root
 * @param asDirectory whether it had a trailing slash
 */
record PageAddress(String name, boolean asDirectory) {

    /**
     * @param path the decoded request path
     */
    static PageAddress of(String path) {
        Deque<String> parts = new ArrayDeque<>();
        for (String part : path.split("/", -1)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.addLast(part);
            }
        }
        return new PageAddress(String.join("/", parts), path.endsWith("/"));
    }

    /** Whether the path can only be a static file and not a UI route. */
    boolean isAsset() {
        return (name + "/").startsWith(Site.ASSETS);
    }
}
