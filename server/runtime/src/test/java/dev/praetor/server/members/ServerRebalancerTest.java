package dev.praetor.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.ServerProbe;
import dev.praetor.rpc.select.ServerRebalancer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServerRebalancerTest {

    /** At least the maximum interval between rounds. */
    private static final Duration ROUND = Duration.ofMinutes(3);

    private static final ServerAddress ONE = server("one", 1);
    private static final ServerAddress OTHER = server("other", 2);

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final Set<ServerAddress> alive = new HashSet<>(Set.of(ONE, OTHER));
    private final List<String> events = new ArrayList<>();

    private static ServerAddress server(String name, int port) {
        return new ServerAddress("dc1", name, new InetSocketAddress("127.0.0.1", port), false);
    }

    /** A group of servers with a fixed order. */
    private record Group(String name, List<ServerAddress> shuffled, List<String> events)
            implements ServerRebalancer.Servers {

        @Override
        public void prefer(ServerAddress server) {
            events.add(name + ": " + server.nodeName());
        }

        @Override
        public void noneResponded() {
            events.add(name + ": none");
        }
    }

    private final class Network implements CallClient {

        @Override
        public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
            assertThat(method).isEqualTo("Status.Ping");
            MsgpackWriter emptyBody = new MsgpackWriter();
            emptyBody.mapHeader(0);
            return alive.contains(server)
                    ? Reply.of(emptyBody.toByteArray())
                    : Reply.failed(new RpcException("connection refused"));
        }

        @Override
        public void close() {}
    }

    @Test
    void prefersFirstResponsiveServerInEachGroup() {
        List<Group> groups =
                List.of(new Group("near", List.of(ONE, OTHER), events), new Group("far", List.of(ONE), events));
        try (ServerRebalancer rebalancer =
                new ServerRebalancer(() -> groups, new ServerProbe(new Network())::ping, timers, new Random(1))) {
            rebalancer.start();
            assertThat(events).isEmpty();
            timers.advance(ROUND);
            assertThat(events).containsExactly("near: one", "far: one");
            alive.remove(ONE);
            events.clear();
            timers.advance(ROUND);
            assertThat(events).startsWith("near: other", "far: none").doesNotContain("far: one");
        }
        events.clear();
        timers.advance(ROUND);
        assertThat(events).isEmpty();
    }

    @Test
    void retriesSoonWhenNoServerResponds() {
        alive.clear();
        List<Group> groups = List.of(new Group("far", List.of(ONE, OTHER), events));
        try (ServerRebalancer rebalancer =
                new ServerRebalancer(() -> groups, new ServerProbe(new Network())::ping, timers, new Random(1))) {
            rebalancer.start();
            for (int second = 0; events.isEmpty() && second < ROUND.toSeconds(); second++) {
                timers.advance(Duration.ofSeconds(1));
            }
            assertThat(events).containsExactly("far: none");
            alive.add(OTHER);
            timers.advance(Duration.ofSeconds(10));
            assertThat(events).containsExactly("far: none", "far: other");
            // A server responded, so there are no more pings until the next round.
            timers.advance(Duration.ofSeconds(100));
            assertThat(events).hasSize(2);
        }
    }
}
