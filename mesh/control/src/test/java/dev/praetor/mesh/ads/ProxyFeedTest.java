package dev.praetor.mesh.ads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.grpc.Status;
import dev.praetor.mesh.graph.Result;
import dev.praetor.mesh.graph.Watch;
import dev.praetor.mesh.source.DefaultPolicy;
import dev.praetor.mesh.source.Environment;
import dev.praetor.mesh.source.Grants;
import dev.praetor.mesh.source.Graphs;
import dev.praetor.mesh.source.Registration;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** How long a feed outlives its stream. As on a client agent, each token has its own graph. No server responds. */
class ProxyFeedTest {

    private static final Registration GATEWAY = new Registration(
            new NodeServiceBuilder()
                    .id("gateway")
                    .service("gateway")
                    .kind("ingress-gateway")
                    .build(),
            "",
            List.of());

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Consumer<Optional<Registration>>> watchers = new ArrayList<>();
    private final Set<String> deletedTokens = new HashSet<>();
    private final Grants grants = Grants.ofClient(
            token -> deletedTokens.contains(token) ? Reply.failed(notFound()) : Reply.of(Permissions.UNLIMITED));
    private final Environment agent = new Environment(
            "local",
            "dc1",
            "127.0.0.1",
            Proxy.AgentIpv6.NONE,
            List.of("consul."),
            new DefaultPolicy(() -> true, _ -> () -> {}),
            new Servers(),
            grants,
            this::watch,
            (_, _) -> new PendingReply<>(),
            clock,
            timers,
            new Random(1));
    private final Graphs graphs = new Graphs(agent, tasks::add);
    private final IdleFeeds idle = new IdleFeeds();

    private final class Servers implements Router {
        @Override
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            return Reply.failed(deletedTokens.isEmpty() ? new RpcException("No known Consul servers") : notFound());
        }
    }

    private static final class Stream implements ProxyFeed.Listener {
        @Override
        public void authorized() {}

        @Override
        public void changed(Result<ProxyConfig> config) {}

        @Override
        public void denied(Status status) {}
    }

    private static RpcException notFound() {
        return new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found");
    }

    private Watch watch(String unusedNode, String unusedId, Consumer<Optional<Registration>> listener) {
        watchers.add(listener);
        listener.accept(Optional.of(GATEWAY));
        return () -> watchers.remove(listener);
    }

    private ProxyFeed connect(String node, String token) {
        ProxyFeed feed = new ProxyFeed(agent, graphs, idle, tasks::add, token, new Stream());
        feed.start(new ProxyKey(node, "gateway"), false);
        settle();
        return feed;
    }

    private void settle() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private int graphsAfterAMinute() {
        settle();
        timers.advance(Duration.ofMinutes(1));
        settle();
        return graphs.size();
    }

    @Test
    void keepsALocalProxysInputsUntilItIsDeregistered() {
        connect("local", "a").detach();
        assertThat(graphsAfterAMinute()).isOne();

        List.copyOf(watchers).forEach(watcher -> watcher.accept(Optional.empty()));
        assertThat(graphsAfterAMinute()).isZero();
        assertThat(watchers).isEmpty();
    }

    @Test
    void keepsNothingForAProxyOnAnotherNode() {
        ProxyFeed feed = connect("remote", "a");
        assertThat(graphs.size()).isOne();
        feed.detach();
        assertThat(graphsAfterAMinute()).isZero();
    }

    @Test
    void keepsOnlyTheLatestFeedOfAProxy() {
        List.of(connect("local", "a"), connect("LOCAL", "b")).forEach(ProxyFeed::detach);
        assertThat(graphsAfterAMinute()).isOne();
        connect("local", "c");
        assertThat(graphsAfterAMinute()).isOne();
    }

    @Test
    void endsWhenItsTokenIsDeleted() {
        connect("local", "a").detach();
        deletedTokens.add("a");
        assertThat(graphsAfterAMinute()).isZero();
    }

    @Test
    void endsWithTheAgent() {
        ProxyFeed late = connect("local", "a");
        connect("local", "b").detach();
        idle.close();
        late.detach();
        assertThat(graphsAfterAMinute()).isZero();
    }
}
