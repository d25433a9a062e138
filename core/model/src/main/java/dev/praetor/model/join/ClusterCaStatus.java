package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The response of {@code GET /v1/praetor/cluster-ca}.
 *
 * @param phase a phase of {@link CaRotation}; {@code done} if there has been no rotation
 * @param certificates the trusted CAs as PEM, newest first
 */
@GoStruct("ClusterCaStatus")
public record ClusterCaStatus(
        String phase,
        @Nullable List<String> certificates,
        @Nullable List<PendingNode> pending) {
    private static final int MAX_NAMES = 10;

    public boolean isDone() {
        return phase.equals(CaRotation.DONE);
    }

    /** Returns the pending nodes that are not running. */
    public List<String> absent() {
        return pendingNodes().stream()
                .filter(node -> !node.alive())
                .map(PendingNode::node)
                .toList();
    }

    /** Names the first few pending nodes for a message, starting with those that are not running. */
    public String waitingFor() {
        List<PendingNode> nodes = pendingNodes();
        if (nodes.isEmpty()) {
            return "the leader";
        }
        String names = nodes.stream()
                .sorted(Comparator.comparing(PendingNode::alive))
                .limit(MAX_NAMES)
                .map(node -> node.node() + (node.alive() ? "" : " (not running)"))
                .collect(Collectors.joining(", "));
        return nodes.size() > MAX_NAMES ? names + " and " + (nodes.size() - MAX_NAMES) + " more" : names;
    }

    private List<PendingNode> pendingNodes() {
        return pending == null ? List.of() : pending;
    }
}
