package dev.praetor.agent.start;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.LogKeys;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoBase64;
import dev.praetor.base.go.GoHostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;

/**
 * Validates the settings that Consul checks only at startup, after the banner (config.md 10.2). Pure apart from a test
 * bind.
 */
public final class StartRules {

    private static final List<Integer> KEY_SIZES = List.of(16, 24, 32);

    private StartRules() {}

    /** Throws for the first invalid setting. */
    public static void check(RuntimeConfig config) throws StartException {
        checkSettings(config);
        if (config.node().server()) {
            checkBindAddress("Failed to start Consul server: ", config.network());
        }
    }

    /** Like {@link #check}, without the machine-dependent checks. A reload must pass them too. */
    public static void checkSettings(RuntimeConfig config) throws StartException {
        Settings settings = config.settings();
        Logs.parse(settings.get(LogKeys.LEVEL));
        if (settings.get(LogKeys.ENABLE_SYSLOG)) {
            Logs.facility(settings);
        }
        String encrypt = settings.get(GossipKeys.ENCRYPT);
        if (!encrypt.isEmpty() && !KEY_SIZES.contains(GoBase64.decode(encrypt).bytes().length)) {
            throw new StartException("Failed to configure keyring: key size must be 16, 24 or 32 bytes");
        }
        String errorPrefix = "Failed to start Consul " + config.node().role() + ": ";
        checkProtocol(errorPrefix, settings.get(NodeKeys.PROTOCOL));
        checkPolicy(errorPrefix, "default", settings.get(AclKeys.DEFAULT_POLICY), List.of("allow", "deny"));
        checkPolicy(
                errorPrefix,
                "down",
                settings.get(AclKeys.DOWN_POLICY),
                List.of("allow", "deny", "extend-cache", "async-cache"));
    }

    private static void checkProtocol(String errorPrefix, int version) throws StartException {
        if (version < 2 || version > 3) {
            throw new StartException(errorPrefix + "Protocol version '" + version + "' too "
                    + (version < 2 ? "low" : "high") + ". Must be in range: [2, 3]");
        }
    }

    private static void checkPolicy(String errorPrefix, String name, String policy, List<String> known)
            throws StartException {
        if (!known.contains(policy)) {
            throw new StartException(errorPrefix + "Unsupported " + name + " ACL policy: " + policy);
        }
    }

    /** Verifies that the address belongs to this machine by binding a free port. */
    private static void checkBindAddress(String errorPrefix, NetworkConfig network) throws StartException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(GoAddress.of(network.bind()), 0));
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("Cannot assign requested address")) {
                throw new StartException(errorPrefix + "Failed to start RPC layer: listen tcp "
                        + GoHostPort.join(network.bind(), network.ports().server())
                        + ": bind: cannot assign requested address");
            }
        }
    }
}
