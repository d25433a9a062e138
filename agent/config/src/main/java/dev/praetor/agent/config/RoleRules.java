package dev.praetor.agent.config;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.HttpKeys;
import dev.praetor.agent.config.key.ServerKeys;
import java.lang.management.ManagementFactory;
import java.util.List;

/** Validates server-only and client-only settings, and system limits. Runs last (config.md 10.1, auto_*). */
final class RoleRules {

    /** File descriptors that an agent needs besides client connections. */
    private static final int RESERVED_FILES = 20;

    private RoleRules() {}

    static void check(RuntimeConfig config) throws ConfigException {
        boolean server = config.node().server();
        boolean autoEncrypt = config.get(EnrollmentKeys.AUTO_ENCRYPT_TLS);
        boolean autoConfig = config.get(EnrollmentKeys.AUTO_CONFIG_ENABLED);
        if (server && autoEncrypt) {
            throw new ConfigException("auto_encrypt.tls can only be used on a client.");
        }
        if (!server && config.get(EnrollmentKeys.AUTO_ENCRYPT_ALLOW_TLS)) {
            throw new ConfigException("auto_encrypt.allow_tls can only be used on a server.");
        }
        if (autoEncrypt && autoConfig) {
            throw new ConfigException("both auto_encrypt.tls and auto_config.enabled cannot be set to true.");
        }
        if (server && !config.get(GossipKeys.ADVERTISE_RECONNECT_TIMEOUT).isZero()) {
            throw new ConfigException("advertise_reconnect_timeout can only be used on a client");
        }
        if (config.get(ServerKeys.MIGRATE_FROM_CONSUL)
                && (!server || config.node().devMode())) {
            throw new ConfigException("migration.from_consul can only be used on a server, and not with -dev");
        }
        checkFileLimit(config.get(HttpKeys.MAX_CONNS_PER_CLIENT));
        checkAuthorizer(config);
        if (autoConfig) {
            autoConfig(config);
        }
    }

    private static void checkFileLimit(int connections) throws ConfigException {
        if (!(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system)) {
            return;
        }
        long limit = system.getMaxFileDescriptorCount();
        if (connections > limit - RESERVED_FILES) {
            throw new ConfigException("system allows a max of " + limit
                    + " file descriptors, but limits.http_max_conns_per_client: " + connections + " needs at least "
                    + (connections + RESERVED_FILES));
        }
    }

    private static void checkAuthorizer(RuntimeConfig config) throws ConfigException {
        if (!config.get(EnrollmentKeys.AUTHORIZATION_ENABLED)) {
            return;
        }
        if (!config.node().server()) {
            throw new ConfigException("auto_config.authorization.enabled cannot be set to true for client agents");
        }
        if (config.tls().internalRpc().certificateFile().isEmpty()) {
            throw new ConfigException("auto_config.authorization.enabled cannot be set without providing a TLS"
                    + " certificate for the server");
        }
    }

    private static void autoConfig(RuntimeConfig config) throws ConfigException {
        if (!config.tls().internalRpc().verifyOutgoing()) {
            throw new ConfigException(
                    "auto_config.enabled cannot be set without configuring TLS for server communications");
        }
        if (config.node().server()) {
            throw new ConfigException("auto_config.enabled cannot be set to true for server agents.");
        }
        List<String> tokens =
                List.of(config.get(EnrollmentKeys.INTRO_TOKEN), config.get(EnrollmentKeys.INTRO_TOKEN_FILE));
        if (tokens.stream().allMatch(String::isEmpty) && System.getenv("CONSUL_INTRO_TOKEN") == null) {
            throw new ConfigException("One of auto_config.intro_token, auto_config.intro_token_file or the"
                    + " CONSUL_INTRO_TOKEN environment variable must be set to enable auto_config");
        }
        if (config.get(EnrollmentKeys.SERVER_ADDRESSES).isEmpty()) {
            throw new ConfigException("auto_config.enabled is set without providing a list of addresses");
        }
    }
}
