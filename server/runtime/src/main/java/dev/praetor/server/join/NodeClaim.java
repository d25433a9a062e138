package dev.praetor.server.join;

import dev.praetor.model.join.EnrolledNode;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The enrollment that a certificate names in its URIs.
 *
 * @param index a state index at which the node was already enrolled; absent if the certificate lacks it
 */
public record NodeClaim(String name, String id, OptionalLong index) {
    private static final String NODE_URI = "praetor://node/";
    private static final String INDEX_URI = "praetor://enrolled-at/";
    private static final Pattern INDEX = Pattern.compile(INDEX_URI + "([0-9]{1,18})");

    /** Returns the URIs for a node's certificate. */
    static List<String> uris(EnrolledNode node) {
        return List.of(NODE_URI + node.name() + "/" + node.id(), INDEX_URI + node.modifyIndex());
    }

    /** Returns null if a certificate's URIs do not name a node. */
    public static @Nullable NodeClaim of(List<String> uris) {
        String uri = uris.isEmpty() ? "" : uris.getFirst();
        int slash = uri.lastIndexOf('/');
        if (!uri.startsWith(NODE_URI) || slash < NODE_URI.length()) {
            return null;
        }
        Matcher index = INDEX.matcher(uris.getLast());
        return new NodeClaim(
                uri.substring(NODE_URI.length(), slash),
                uri.substring(slash + 1),
                index.matches() ? OptionalLong.of(Long.parseLong(index.group(1))) : OptionalLong.empty());
    }
}
