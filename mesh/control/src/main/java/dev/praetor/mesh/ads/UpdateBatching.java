package dev.praetor.mesh.ads;

import dev.praetor.envoy.resource.ResourceType;
import java.time.Duration;

/**
 * Decides which changes of a proxy's configuration are collected for {@link #DELAY} before they are sent. Owned by the
 * proxy's stream, which passes the time.
 *
 * <p>Envoy drains the connections of a listener or cluster that it replaces. One write, such as a new protocol in
 * {@code proxy-defaults}, arrives through several inputs, and would drain them once for each. So those changes are
 * collected. Three kinds are not:
 *
 * <ul>
 *   <li>Endpoints, which Envoy replaces cheaply.
 *   <li>A lone change of routes or secrets, which drains nothing.
 *   <li>A lone change of intentions, which arrives through one input, and may deny a caller.
 * </ul>
 *
 * <p>A change is not lone if another was sent within the delay, so constant changes cause one update per delay. It also
 * waits if the rest of its write may still be on the way, because intentions fail closed. The public listener is removed
 * while a JWT provider is missing, and a service's first HTTP permissions deny their caller until its protocol is HTTP.
 */
final class UpdateBatching {

    static final Duration DELAY = Duration.ofMillis(50);

    private long quietFromNanos;

    UpdateBatching(long nowNanos) {
        quietFromNanos = nowNanos;
    }

    /** Returns whether a change must wait for a batch. Otherwise it counts as sent. */
    boolean mustWait(ProxyConfig applied, ProxyConfig next, long nowNanos) {
        if (next.equalsApartFromEndpoints(applied)) {
            return false;
        }
        boolean urgent = !next.intentions().equals(applied.intentions()) || !drains(applied, next);
        if (!urgent || mayBePartial(applied, next) || nowNanos - quietFromNanos < 0) {
            return true;
        }
        sent(nowNanos);
        return false;
    }

    private static boolean mayBePartial(ProxyConfig applied, ProxyConfig next) {
        return !next.problems().isEmpty() || countHttpServices(next) > countHttpServices(applied);
    }

    private static long countHttpServices(ProxyConfig config) {
        return config.intentions().rules().values().stream()
                .filter(rules ->
                        rules.stream().anyMatch(rule -> !rule.permissions().isEmpty()))
                .count();
    }

    private static boolean drains(ProxyConfig applied, ProxyConfig next) {
        return !next.set(ResourceType.LISTENER).equals(applied.set(ResourceType.LISTENER))
                || !next.set(ResourceType.CLUSTER).equals(applied.set(ResourceType.CLUSTER));
    }

    /** Records that a batch was sent. */
    void sent(long nowNanos) {
        quietFromNanos = nowNanos + DELAY.toNanos();
    }
}
