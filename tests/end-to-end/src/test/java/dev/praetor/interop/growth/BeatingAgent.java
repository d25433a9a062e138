package dev.praetor.interop.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.client.heartbeat.HeartbeatSender;
import dev.praetor.base.time.Time;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.ConnectionPool;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.PoolSettings;
import dev.praetor.server.members.HeartbeatMembers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Sends the heartbeats of an agent without gossip to a server, across its restores and restarts. Thread-safe. */
final class BeatingAgent implements HeartbeatSender.Listener, AutoCloseable {

    private static final String NAME = "without-gossip";

    private final SmallServer server;
    private final Time time = Time.system();
    private final Loops loops = Loops.create(1);
    private final ConnectionPool pool =
            new ConnectionPool(new Dialer(loops, TransportSecurity.PLAIN), PoolSettings.WITHOUT_GOSSIP);
    private final HeartbeatSender sender;
    private volatile int status;

    BeatingAgent(SmallServer server) {
        this.server = server;
        InetAddress loopback = InetAddress.getLoopbackAddress();
        sender = new HeartbeatSender(
                "dc1",
                HeartbeatMembers.describe(NAME, UUID.randomUUID().toString(), loopback, "", Duration.ZERO),
                new HeartbeatSender.Transport(
                        pool, () -> DefaultDenyAgents.ROOT, time.clock(), time.timers(), new Random(1), () -> {}),
                this);
        sender.addConfigured(List.of(new InetSocketAddress(loopback, server.rpcPort())));
        awaitAlive();
    }

    @Override
    public void responded(HeartbeatResponse response) {
        status = response.status();
    }

    @Override
    public void failed(String reason) {
        status = HeartbeatAgent.NONE;
    }

    /** Waits until the server accepts the heartbeats, and has the node as passing. */
    void awaitAlive() {
        await("the agent without gossip").atMost(SmallServer.TIMEOUT).untilAsserted(() -> {
            assertThat(status).isEqualTo(HeartbeatAgent.ALIVE);
            assertThat(server.get("/v1/health/node/" + NAME)).contains("passing");
        });
    }

    @Override
    public void close() {
        sender.close();
        pool.close();
        loops.close();
        time.timers().close();
    }
}
