package dev.praetor.mesh.ads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.text.Excerpt;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.model.connect.ProxyStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The registered proxies whose token was rejected recently. Such a stream ends at once, so nothing else shows that an
 * Envoy is locked out. Thread-safe.
 */
final class DeniedProxies {
    /** Envoy reconnects at least every 30 seconds, so one that is silent for longer has stopped. */
    private static final Duration RETENTION = Duration.ofMinutes(1);

    private static final int MAX_PROXIES = 256;
    private static final int MAX_TEXT = 256;

    private record Denial(ProxyStatus status, long nanos) {}

    @GuardedBy("this")
    private final LinkedHashMap<ProxyKey, Denial> denials = new LinkedHashMap<>();

    synchronized void add(ProxyKey proxy, String service, String error, long nowNanos) {
        ProxyKey key = bounded(proxy);
        List<String> problems = List.of("its token was rejected: " + Excerpt.of(error, MAX_TEXT));
        denials.putLast(
                key,
                new Denial(
                        new ProxyStatus(
                                key.node(),
                                key.proxyId(),
                                service,
                                ProxyStatus.DISCONNECTED,
                                problems,
                                "",
                                "",
                                null,
                                null),
                        nowNanos));
        if (denials.size() > MAX_PROXIES) {
            denials.pollFirstEntry();
        }
    }

    synchronized void remove(ProxyKey proxy) {
        denials.remove(bounded(proxy));
    }

    synchronized List<ProxyStatus> list(long nowNanos) {
        denials.values().removeIf(denial -> nowNanos - denial.nanos() > RETENTION.toNanos());
        return denials.values().stream().map(Denial::status).toList();
    }

    private static ProxyKey bounded(ProxyKey proxy) {
        return new ProxyKey(Excerpt.of(proxy.node(), MAX_TEXT), Excerpt.of(proxy.proxyId(), MAX_TEXT));
    }
}
