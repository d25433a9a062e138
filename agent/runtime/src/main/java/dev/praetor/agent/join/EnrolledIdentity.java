package dev.praetor.agent.join;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.PreviousIdentity;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoQuote;
import dev.praetor.server.join.NodeClaim;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the name and network of an agent from {@code init} or {@code join} when its machine changes. Methods block.
 *
 * <p>The agent's certificate and ACL token are valid for one name, the <em>enrolled name</em>. The agent uses it, whatever
 * the host name or {@code node_name} says.
 *
 * <p>An agent that is already a member under {@linkplain FormerName another name} keeps it, unless {@code node_name} asks
 * for the enrolled one. Returning would rename it again, which deletes its node with its sessions, and gossip rejects a
 * node ID that a failed member still has.
 */
public final class EnrolledIdentity implements PreviousIdentity {

    private static final Logger LOG = LoggerFactory.getLogger("agent.enrollment");

    /** Every renewal puts the advertise address first in the certificate. */
    @Override
    public @Nullable InetAddress address(Settings settings) {
        CredentialFiles files = CredentialFiles.of(settings);
        List<InetAddress> addresses =
                files == null ? List.of() : files.certifiedNames().addresses();
        return addresses.isEmpty() ? null : addresses.getFirst();
    }

    @Override
    public String nodeName(String requested, Settings settings, NetworkConfig network, Consumer<String> warnings) {
        CredentialFiles files = CredentialFiles.of(settings);
        NodeClaim claim = files == null ? null : files.claim();
        if (files == null || claim == null) {
            return requested;
        }
        String enrolled = claim.name();
        String name = files.readNodeName();
        // Servers have never accepted heartbeats under another name.
        if (!settings.get(GossipKeys.LAN_ENABLED) || (isConfigured(settings) && requested.equals(enrolled))) {
            name = enrolled;
        } else if (name.isEmpty()) {
            name = requested.equals(enrolled) || FormerName.hasRunAs(requested, enrolled, settings, network)
                    ? requested
                    : enrolled;
        }
        if (!name.equals(enrolled)) {
            warnings.accept("This agent runs as " + GoQuote.quote(name) + ", but its certificate and ACL token are for "
                    + GoQuote.quote(enrolled) + ", so it may fail to update the catalog. Remove the node and join it"
                    + " again with -node; see docs/operate/maintenance/rename-node.md");
        }
        if (isConfigured(settings) && !name.equals(requested)) {
            warnings.accept("node_name " + GoQuote.quote(requested) + " is ignored, because this agent is a member as "
                    + GoQuote.quote(name)
                    + ". To rename it, remove the node and join it again with -node; see"
                    + " docs/operate/maintenance/rename-node.md");
        }
        return name;
    }

    private static boolean isConfigured(Settings settings) {
        return !settings.get(NodeKeys.NODE_NAME).isBlank();
    }

    /** Stores the name that an agent has started with. After a failure, the next start derives it again. */
    static void store(CredentialFiles files, String name) {
        try {
            if (!files.readNodeName().equals(name)) {
                files.writeNodeName(name);
            }
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("error", FileErrors.reason(e)).log("failed to store the node name");
        }
    }
}
