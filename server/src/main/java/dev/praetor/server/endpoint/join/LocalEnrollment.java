package dev.praetor.server.endpoint.join;

import dev.praetor.model.join.ClusterSeed;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a server from {@code init} or {@code join} contributes while it leads.
 *
 * @param seed the cluster that {@code init} created on this machine; null once it is in the Raft log
 * @param dnsRequested whether {@code init} asked for the DNS policy, and it has not been created yet
 * @param certTtl maps the stored certificate lifetime to the configured one; must be thread-safe
 */
public record LocalEnrollment(@Nullable ClusterSeed seed, boolean dnsRequested, UnaryOperator<Duration> certTtl) {}
