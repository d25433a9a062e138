package dev.praetor.gossip.serf;

import dev.praetor.base.metrics.Metrics;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.swim.Memberlist;
import dev.praetor.gossip.swim.MemberlistMetrics;
import dev.praetor.gossip.swim.MemberlistSettings;
import dev.praetor.gossip.swim.SingleThread;
import dev.praetor.gossip.swim.Transport;
import dev.praetor.gossip.transport.NettyTransport;
import dev.praetor.gossip.transport.Tunnel;
import dev.praetor.gossip.transport.TunneledTransport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Opens pools on the network, each with its own sockets, thread and disk executor. */
public final class SerfPools {

    private static final Member.Versions VERSIONS = new Member.Versions(1, 5, 2, 2, 5, 4);
    private static final long TIMEOUT_SECONDS = 5;

    private SerfPools() {}

    /**
     * Opens a pool. On return the pool is listening, the local member is its first member, and a rejoin of previously
     * known members has started.
     *
     * @param listener receives member and user events on the pool's thread, starting with the local member's join
     * @throws IOException if the address cannot be bound or the snapshot cannot be read or written
     */
    public static Pool open(PoolSettings settings, PoolListener listener, Metrics metrics) throws IOException {
        return open(settings, null, listener, metrics);
    }

    /** Opens a pool that reaches the members of other datacenters through a tunnel, if there is one. */
    public static Pool open(PoolSettings settings, @Nullable Tunnel tunnel, PoolListener listener, Metrics metrics)
            throws IOException {
        String name = "gossip-" + settings.network();
        SingleThread thread = new SingleThread(name);
        ExecutorService disk = Executors.newSingleThreadExecutor(
                Thread.ofVirtual().name(name + "-disk").factory());
        try {
            NettyTransport transport = NettyTransport.listen(
                    name + "-sockets",
                    settings.bind(),
                    settings.memberlist().timings().streamTimeout(),
                    thread);
            return open(
                    settings,
                    listener,
                    metrics,
                    thread,
                    disk,
                    tunnel == null ? transport : new TunneledTransport(transport, tunnel, thread));
        } catch (IOException | RuntimeException cause) {
            shutDown(thread, disk);
            throw cause;
        }
    }

    private static Pool open(
            PoolSettings settings,
            PoolListener listener,
            Metrics metrics,
            SingleThread thread,
            ExecutorService disk,
            Transport transport)
            throws IOException {
        MemberlistSettings memberlist = withAdvertisedPort(settings.memberlist(), transport.address());
        SplittableRandom random = new SplittableRandom();
        PoolRuntime runtime = new PoolRuntime(
                thread,
                random,
                new SerfMetrics(metrics, settings.network()),
                disk,
                task -> Thread.ofVirtual().start(task),
                () -> shutDown(thread, disk));
        SerfSettings serf = settings.serf();
        try {
            SerfPool pool = new SerfPool(
                    serf,
                    settings.keyring(),
                    runtime,
                    listener,
                    delegate -> new Memberlist(
                            memberlist,
                            delegate,
                            settings.keyring(),
                            thread,
                            transport,
                            random,
                            new MemberlistMetrics(metrics, settings.network())),
                    new Member(serf.name(), memberlist.advertised(), serf.tags(), MemberStatus.ALIVE, VERSIONS));
            pool.start();
            thread.awaitSubmitted();
            return pool;
        } catch (IOException | RuntimeException cause) {
            transport.close();
            throw cause;
        }
    }

    private static MemberlistSettings withAdvertisedPort(MemberlistSettings settings, InetSocketAddress listening) {
        InetSocketAddress configured = settings.advertised();
        if (configured.getPort() != 0) {
            return settings;
        }
        return new MemberlistSettings(
                settings.name(),
                new InetSocketAddress(configured.getAddress(), listening.getPort()),
                settings.tuning(),
                settings.timings(),
                settings.security(),
                settings.compression(),
                settings.logger());
    }

    /** Stops the thread and waits for pending disk writes. */
    private static void shutDown(SingleThread thread, ExecutorService disk) {
        thread.close();
        disk.shutdown();
        try {
            if (!disk.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                disk.shutdownNow();
            }
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
        }
    }
}
