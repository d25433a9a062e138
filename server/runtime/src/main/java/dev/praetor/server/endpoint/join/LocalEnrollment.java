package dev.praetor.server.endpoint.join;

import dev.praetor.model.join.ClusterSeed;
import dev.praetor.server.leader.PollingTask;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The leader tasks that only a server from {@code init} or {@code join} runs: they manage the cluster CA and link the
 * DNS policy. The server must not keep a reference to this module, because the seed holds secrets.
 *
 * @param seed the cluster that {@code init} created on this machine; null once it is in the Raft log
 * @param dnsRequested whether {@code init} asked for the DNS policy, and it has not been created yet
 * @param certTtl maps the stored certificate lifetime to the configured one; must be thread-safe
 */
public record LocalEnrollment(@Nullable ClusterSeed seed, boolean dnsRequested, UnaryOperator<Duration> certTtl)
        implements ServerModule {

    private static final Duration CA_INTERVAL = Duration.ofSeconds(2);
    private static final Duration DNS_INTERVAL = Duration.ofMillis(500);

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        registry.leaderTask(
                "cluster_ca",
                executor -> new PollingTask(
                        context.consensus(),
                        context.timers(),
                        executor,
                        CA_INTERVAL,
                        new ClusterCaManager(this, context.clock()),
                        "failed to store the cluster CA"));
        registry.leaderTask(
                "dns_policy",
                executor -> new PollingTask(
                        context.consensus(),
                        context.timers(),
                        executor,
                        DNS_INTERVAL,
                        new DnsPolicyLinker(dnsRequested),
                        "failed to enable DNS for enrolled agents"));
    }
}
