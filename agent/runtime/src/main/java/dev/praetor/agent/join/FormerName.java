package dev.praetor.agent.join;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.serf.RejoinHistory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;

/**
 * Finds the name of an agent that has not stored one; see docs/internals/stored-data.md.
 *
 * <p>Releases before 0.8.0 followed the host name and {@code node_name}, so an enrolled agent may be a member under
 * another name. Its gossip snapshot is the only local record of that. The snapshot also lists former members, whose name
 * and address this machine could get later, so only the first start reads it.
 */
final class FormerName {
    private FormerName() {}

    /** A host name can also be another member's name, so it must have been seen at one of this agent's addresses. */
    static boolean hasRunAs(String name, String enrolled, Settings settings, NetworkConfig network) {
        Path snapshot = Path.of(settings.get(NodeKeys.DATA_DIR), "serf", "local.snapshot");
        Set<String> seenAt = RejoinHistory.addressesOf(name, snapshot);
        if (!settings.get(NodeKeys.NODE_NAME).isBlank()) {
            return !seenAt.isEmpty();
        }
        InetSocketAddress own = new InetSocketAddress(
                GoAddress.of(network.advertise()), network.ports().serfLan());
        return seenAt.contains(GoAddress.text(own))
                || !Collections.disjoint(seenAt, RejoinHistory.addressesOf(enrolled, snapshot));
    }
}
