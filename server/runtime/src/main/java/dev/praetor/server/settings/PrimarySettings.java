package dev.praetor.server.settings;

import dev.praetor.protocol.Method;
import dev.praetor.protocol.PrimaryForwarding;
import dev.praetor.protocol.auth.AclTtls;
import java.util.function.Supplier;

/**
 * A server's settings for the primary datacenter.
 *
 * @param localDatacenter the local datacenter
 * @param name the primary datacenter, which may equal {@code localDatacenter}
 * @param replicatesTokens whether tokens are replicated ({@code acl.enable_token_replication}) rather than resolved one
 *     at a time
 * @param token the replication token, or empty if unset; read on every use because it can be set at runtime
 * @param ttls how long to cache the primary's ACL responses for objects that are not replicated
 */
public record PrimarySettings(
        String localDatacenter, String name, boolean replicatesTokens, Supplier<String> token, AclTtls ttls) {

    /** Returns the settings for a server in the primary datacenter. */
    public static PrimarySettings forPrimary(String datacenter) {
        return new PrimarySettings(datacenter, datacenter, false, () -> "", AclTtls.DEFAULT);
    }

    /** Returns whether this server is in the primary datacenter. */
    public boolean isPrimary() {
        return localDatacenter.equals(name);
    }

    /** Returns whether this datacenter stores tokens, both global and local. */
    public boolean hasTokens() {
        return isPrimary() || replicatesTokens && !token.get().isEmpty();
    }

    /** Addresses a request to the primary datacenter if only the primary can handle it. */
    public <Q> Q redirect(Method<Q, ?> method, Q request, boolean aclsEnabled) {
        PrimaryForwarding<Q> forwarding = method.routing().primary();
        if (forwarding == null
                || isPrimary() && !forwarding.appliesInPrimary()
                || !forwarding.condition().matches(request, aclsEnabled, hasTokens())) {
            return request;
        }
        return forwarding.withDatacenter().apply(request, name);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "PrimarySettings[name=" + name + ", replicatesTokens=" + replicatesTokens + "]";
    }
}
