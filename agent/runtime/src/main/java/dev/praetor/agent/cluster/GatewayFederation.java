package dev.praetor.agent.cluster;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.discover.Discovery;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.transport.Tunnel;
import dev.praetor.model.federation.FederationState;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.DialListener;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.federation.FederationTables;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * WAN federation through mesh gateways ({@code connect.enable_mesh_gateway_wan_federation}): carries the WAN pool's
 * traffic over the server port, and keeps a secondary datacenter joined to the primary. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
public final class GatewayFederation implements Tunnel {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** A placeholder for the address of a server that is reached by name. It is never dialed. */
    private static final InetSocketAddress NO_ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private final String datacenter;
    private final String primary;
    private final PrimaryGateways primaryGateways;
    private final Duration interval;
    private final Timers timers;

    private volatile @Nullable Dialer dialer;
    private volatile @Nullable Supplier<StateSnapshot> state;
    private volatile BiConsumer<Kind, Channel> acceptor = (_, channel) -> channel.close();
    private volatile boolean stopped;

    private GatewayFederation(RuntimeConfig config, Timers timers) throws IOException {
        this.datacenter = config.node().datacenter();
        this.primary = config.node().primaryDatacenter();
        this.timers = timers;
        this.primaryGateways = new PrimaryGateways(
                config.remote().primaryGateways(), entries -> new Discovery("WAN", timers).resolve(entries));
        Duration shorter = Collections.min(List.of(
                config.settings().get(MeshKeys.PRIMARY_GATEWAYS_INTERVAL), config.get(GossipKeys.RETRY_INTERVAL_WAN)));
        this.interval = shorter.isPositive() ? shorter : MeshKeys.PRIMARY_GATEWAYS_INTERVAL.defaultValue();
    }

    /**
     * Returns the federation, or null if it is not enabled.
     *
     * @throws IOException if an address in {@code primary_gateways} is invalid
     */
    static @Nullable GatewayFederation of(RuntimeConfig config, Timers timers) throws IOException {
        return config.settings().get(MeshKeys.WAN_FEDERATION) ? new GatewayFederation(config, timers) : null;
    }

    /** Returns a dialer that uses gateways for other datacenters. Gossip uses it from now on. */
    Dialer route(Dialer direct, Executor blocking) {
        Dialer routed = direct.through(new GatewayLocator(
                datacenter, primary, primaryGateways::addresses, this::federationState, System::nanoTime, blocking));
        dialer = routed;
        return routed;
    }

    /** Sets the source of federation states, once the server has started. */
    public void readStatesFrom(Supplier<StateSnapshot> source) {
        state = source;
    }

    private @Nullable FederationState federationState(String of) {
        Supplier<StateSnapshot> source = state;
        return source == null
                ? null
                : source.get().table(FederationTables.STATES).rows().get(FederationTables.key(of));
    }

    /** Accepts gossip on the server port. */
    void serve(PortServices services) {
        services.takeover(PortProtocol.WAN_GOSSIP_PACKETS, (channel, _) -> acceptor.accept(Kind.PACKETS, channel))
                .takeover(PortProtocol.WAN_GOSSIP_STREAM, (channel, _) -> acceptor.accept(Kind.STREAM, channel));
    }

    /** Joins the primary datacenter whenever none of its servers is alive, until {@link #stop}. */
    void keepJoined(Pool wan) {
        if (stopped || datacenter.equals(primary)) {
            return;
        }
        Runnable later = () -> timers.schedule(interval, () -> keepJoined(wan));
        if (wan.members().stream()
                .anyMatch(member -> member.status() == MemberStatus.ALIVE
                        && member.tag("dc").equals(primary))) {
            later.run();
            return;
        }
        primaryGateways.refresh(() -> join(wan, later));
    }

    private void join(Pool wan, Runnable later) {
        if (stopped) {
            return;
        }
        wan.join(List.of("*." + primary + "/" + GoAddress.text(NO_ADDRESS)), true)
                .whenDone(outcome -> {
                    if (outcome instanceof Outcome.Failure<Integer>(Throwable cause) && !stopped) {
                        LOG.atWarn()
                                .addKeyValue("retry_interval", GoDuration.format(interval))
                                .addKeyValue("error", cause.getMessage())
                                .log("failed to join the primary datacenter through a mesh gateway, will retry");
                    }
                    later.run();
                });
    }

    void stop() {
        stopped = true;
    }

    @Override
    public String datacenter() {
        return datacenter;
    }

    @Override
    public void open(String remote, String node, Kind kind, Consumer<Channel> connected, Consumer<String> failed) {
        Dialer current = dialer;
        if (current == null || stopped) {
            failed.accept("the server is not running");
            return;
        }
        current.dial(
                new ServerAddress(remote, node, NO_ADDRESS, true),
                kind == Kind.PACKETS ? PortProtocol.WAN_GOSSIP_PACKETS : PortProtocol.WAN_GOSSIP_STREAM,
                new DialListener() {
                    @Override
                    public void connected(Channel channel) {
                        connected.accept(channel);
                    }

                    @Override
                    public void failed(CallFailedException cause) {
                        failed.accept(String.valueOf(cause.getMessage()));
                    }
                });
    }

    @Override
    public void onInbound(BiConsumer<Kind, Channel> owner) {
        acceptor = owner;
    }
}
