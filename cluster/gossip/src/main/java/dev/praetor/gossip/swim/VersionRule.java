package dev.praetor.gossip.swim;

import dev.praetor.base.Bytes;
import dev.praetor.gossip.codec.NodeState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that all nodes in a push/pull use compatible protocol versions (wire-gossip.md 4.13). Confined to the pool's
 * thread.
 */
final class VersionRule {

    private static final int ALIVE = 0;
    private static final int BYTES = 6;

    private final NodeTable nodes;

    VersionRule(NodeTable nodes) {
        this.nodes = nodes;
    }

    /** The version ranges that all alive nodes support. */
    private static final class Bounds {
        int protocolMin;
        int protocolMax = 255;
        int delegateMin;
        int delegateMax = 255;

        void add(Bytes versions) {
            protocolMin = Math.max(protocolMin, versions.at(0) & 0xff);
            protocolMax = Math.min(protocolMax, versions.at(1) & 0xff);
            delegateMin = Math.max(delegateMin, versions.at(3) & 0xff);
            delegateMax = Math.min(delegateMax, versions.at(4) & 0xff);
        }

        @Nullable
        String rejection(String name, @Nullable Bytes versions) {
            int protocol = current(versions, 2);
            int delegate = current(versions, 5);
            if (protocol < protocolMin || protocol > protocolMax) {
                return "Node '" + name + "' protocol version (" + protocol + ") is incompatible: [" + protocolMin + ", "
                        + protocolMax + "]";
            }
            if (delegate < delegateMin || delegate > delegateMax) {
                return "Node '" + name + "' delegate protocol version (" + delegate + ") is incompatible: ["
                        + delegateMin + ", " + delegateMax + "]";
            }
            return null;
        }

        private static int current(@Nullable Bytes versions, int index) {
            return versions == null || versions.length() < BYTES ? 0 : versions.at(index) & 0xff;
        }
    }

    /** Returns the reason to reject the remote state, or {@code null} if it is compatible. */
    @Nullable
    String rejection(List<NodeState> remote) {
        Bounds bounds = new Bounds();
        for (NodeState node : remote) {
            Bytes versions = node.vsn();
            if (node.state() == ALIVE && versions != null && versions.length() >= BYTES) {
                bounds.add(versions);
            }
        }
        for (NodeRecord node : nodes.all()) {
            if (node.state() == Node.State.ALIVE) {
                bounds.add(node.versions());
            }
        }
        for (NodeState node : remote) {
            String rejection = bounds.rejection(node.name(), node.vsn());
            if (rejection != null) {
                return rejection;
            }
        }
        for (NodeRecord node : nodes.all()) {
            String rejection = bounds.rejection(node.name, node.versions());
            if (rejection != null) {
                return rejection;
            }
        }
        return null;
    }
}
