package dev.praetor.server.endpoint.join;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.JoinMethods;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.leader.PollingTask;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The methods behind {@code join-token}, {@code join} and certificate renewal, and the cluster CA's leader tasks. */
public final class JoinModule implements ServerModule {

    private static final Duration CA_INTERVAL = Duration.ofSeconds(2);
    private static final Duration DNS_INTERVAL = Duration.ofMillis(500);

    private @Nullable Consumer<LocalEnrollment> enabler;

    /** Starts the leader tasks that only an enrolled server runs. Call at most once, on the thread that started the server. */
    public void enable(LocalEnrollment local) {
        Objects.requireNonNull(enabler).accept(local);
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        JoinTokens tokens = new JoinTokens(context);
        Enrollments nodes = new Enrollments(context);
        new CaRotations(context, nodes).register(registry);
        registry.leaderTask("orphaned_tokens", _ -> new OrphanedTokenReaper(context.consensus()));
        PollingTask ca = registry.leaderTask(
                "cluster_ca",
                executor -> new PollingTask(
                        context.consensus(),
                        context.timers(),
                        executor,
                        CA_INTERVAL,
                        "failed to store the cluster CA"));
        PollingTask dns = registry.leaderTask(
                "dns_policy",
                executor -> new PollingTask(
                        context.consensus(),
                        context.timers(),
                        executor,
                        DNS_INTERVAL,
                        "failed to enable DNS for enrolled agents"));
        enabler = local -> {
            ca.enable(new ClusterCaManager(local, context.clock()));
            dns.enable(new DnsPolicyLinker(local.dnsRequested()));
        };
        registry.method(
                JoinMethods.TOKEN_CREATE, (request, _) -> tokens.create(request).map(Responses::unshared));
        registry.method(
                RecoveryMethods.GOSSIP_ACCESS,
                (proof, _) -> nodes.gossipAccess(proof).map(Responses::unshared));
        registry.method(JoinMethods.TOKEN_LIST, (_, _) -> Reply.of(Responses.unshared(tokens.list())));
        registry.method(
                JoinMethods.TOKEN_DELETE,
                (request, _) -> tokens.delete(request.id()).map(Responses::unshared));
        registry.method(
                JoinMethods.ENROLL, (request, _) -> nodes.enroll(request).map(Responses::unshared));
        registry.method(
                JoinMethods.REMOVE, (request, _) -> nodes.remove(request.node()).map(Responses::unshared));
        registry.method(JoinMethods.RENEW, (proof, _) -> nodes.renew(proof).map(Responses::unshared));
        registry.method(
                JoinMethods.AGENT_TOKEN, (proof, _) -> nodes.agentToken(proof).map(Responses::unshared));
    }
}
