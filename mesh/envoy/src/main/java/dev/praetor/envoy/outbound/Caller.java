package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.MeshTls;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a proxy that its outbound clusters depend on. A service's proxies usually have equal ones.
 *
 * @param fetchTimeout how long Envoy waits for endpoints and routes; null for its default
 * @param ipv6 whether host names may resolve to IPv6 addresses
 */
public record Caller(
        MeshTls tls, String datacenter, @Nullable Duration fetchTimeout, boolean ipv6) {}
