package dev.praetor.agent.telemetry;

import dev.praetor.agent.acl.AclObserver;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;

/** The {@code acl.*} metrics of every agent (metrics.md section 2). Thread-safe. */
public final class AclTelemetry implements AclObserver {

    private final Metrics metrics;
    private final Sample resolved;
    private final Sample cacheHits;
    private final Sample cacheMisses;

    public AclTelemetry(Metrics metrics) {
        this.metrics = metrics;
        resolved = metrics.sample("acl.ResolveToken");
        cacheHits = metrics.counter("acl.token.cache_hit");
        cacheMisses = metrics.counter("acl.token.cache_miss");
    }

    @Override
    public void resolved(long startNanos) {
        resolved.addSince(startNanos);
    }

    @Override
    public void cacheHit() {
        cacheHits.increment();
    }

    @Override
    public void cacheMiss() {
        cacheMisses.increment();
    }

    @Override
    public void blocked(String operation) {
        metrics.counter("acl.blocked." + operation).increment();
    }
}
