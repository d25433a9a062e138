package dev.praetor.server.settings;

import dev.praetor.server.auth.AclSettings;
import java.util.Map;

/**
 * A server's {@code connect} settings. The CA settings apply only until the cluster has stored a configuration.
 *
 * @param provider the CA provider; empty for the default
 * @param config the provider's settings, with the keys of the HTTP API
 * @param domain the DNS domain in the names of server certificates, without a trailing dot
 * @param eager whether to initialize the CA at the first election instead of on first use
 * @param defaultIntentionPolicy {@code allow}, {@code deny}, or empty to follow the ACL default policy
 */
public record ConnectSettings(
        boolean enabled,
        String provider,
        Map<String, Object> config,
        String domain,
        boolean eager,
        String defaultIntentionPolicy,
        Enrollment enrollment) {

    public static final ConnectSettings DEFAULT =
            new ConnectSettings(true, "", Map.of(), "consul", false, "", Enrollment.NONE);

    public ConnectSettings withEnrollment(Enrollment other) {
        return new ConnectSettings(enabled, provider, config, domain, eager, defaultIntentionPolicy, other);
    }

    /** Returns whether proxies allow a connection that matches no intention. */
    public boolean allowsByDefault(AclSettings acl) {
        return defaultIntentionPolicy.isEmpty()
                ? !acl.enabled() || acl.allowByDefault()
                : defaultIntentionPolicy.equals("allow");
    }

    /** Omits the provider's settings. */
    @Override
    public String toString() {
        return "ConnectSettings[enabled=" + enabled + ", provider=" + provider + "]";
    }
}
