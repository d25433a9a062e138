package dev.praetor.gossip.transport;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.codec.CodecException;
import dev.praetor.gossip.codec.StreamExtent;
import dev.praetor.gossip.swim.PoolThread;
import dev.praetor.gossip.swim.Transport;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A host on a {@link SimulatedNetwork}, serving as both the thread and the transport of a pool. A paused host behaves
 * like a stopped process: it keeps its state and runs all overdue tasks when it resumes. Confined to the network's
 * thread.
 */
public final class SimulatedHost implements Transport, PoolThread {

    /** The number of packets buffered for a paused host. The rest are dropped, as the kernel would drop them. */
    private static final int SOCKET_BUFFER = 256;

    private final SimulatedNetwork network;
    private final InetSocketAddress address;
    private final Queue<Runnable> held = new ArrayDeque<>();
    private @Nullable Receiver receiver;
    private boolean paused;
    private boolean crashed;
    private int heldPackets;

    SimulatedHost(SimulatedNetwork network, InetSocketAddress address) {
        this.network = network;
        this.address = address;
    }

    @Override
    public InetSocketAddress address() {
        return address;
    }

    @Override
    public void start(Receiver newReceiver) {
        receiver = newReceiver;
    }

    public void pause() {
        paused = true;
    }

    public void resume() {
        paused = false;
        heldPackets = 0;
        while (!paused && !held.isEmpty()) {
            held.remove().run();
        }
    }

    public boolean isPaused() {
        return paused;
    }

    /** Stops the host permanently and frees its address. */
    public void crash() {
        crashed = true;
        held.clear();
        receiver = null;
        network.remove(this);
    }

    public boolean isCrashed() {
        return crashed;
    }

    @Override
    public void close() {
        crash();
    }

    /** Runs a task now, or when the host resumes if it is paused. */
    private void run(Runnable task) {
        if (crashed) {
            return;
        }
        if (paused) {
            held.add(task);
            return;
        }
        network.active(this);
        task.run();
    }

    @Override
    public void execute(Runnable task) {
        network.schedule(Duration.ZERO, () -> run(task));
    }

    @Override
    public Timeout schedule(Duration delay, Runnable task) {
        boolean[] cancelled = new boolean[1];
        EventQueue.Event event = network.schedule(
                delay,
                () -> run(() -> {
                    if (!cancelled[0]) {
                        task.run();
                    }
                }));
        return () -> {
            cancelled[0] = true;
            network.cancel(event);
        };
    }

    @Override
    public long wallMillis() {
        return 1_767_225_600_000L + network.nanoTime() / 1_000_000;
    }

    @Override
    public long nanoTime() {
        return network.nanoTime();
    }

    @Override
    public void send(InetSocketAddress to, byte[] packet) {
        network.countPacket();
        SimulatedNetwork.Conditions conditions = network.conditions();
        int copies = network.random().nextDouble() < conditions.duplication() ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            if (network.random().nextDouble() >= conditions.loss()) {
                network.schedule(network.delay(), () -> transmit(to, packet));
            }
        }
    }

    private void transmit(InetSocketAddress to, byte[] packet) {
        SimulatedHost other = network.hostAt(to);
        if (other != null && !network.isCut(address.getAddress(), to.getAddress())) {
            other.arrived(address, packet.clone());
        }
    }

    private void arrived(InetSocketAddress from, byte[] packet) {
        if (paused && ++heldPackets > SOCKET_BUFFER) {
            return;
        }
        run(() -> {
            if (receiver != null) {
                receiver.packet(from, packet, nanoTime());
            }
        });
    }

    @Override
    public void exchange(
            InetSocketAddress to,
            Supplier<byte[]> message,
            boolean expectResponse,
            Duration timeout,
            Consumer<ExchangeResult> done) {
        new SimulatedExchange(network, this, to, timeout, done).start(message.get(), expectResponse);
    }

    /** Delivers a stream message to this host. Returns false if the connection is refused. */
    boolean accept(IncomingStream stream, byte[] message) {
        if (receiver == null) {
            return false;
        }
        run(() -> {
            if (receiver != null) {
                deliver(receiver, stream, message);
            }
        });
        return true;
    }

    /** Reports invalid framing in the same way as the socket transport. */
    private static void deliver(Receiver receiver, IncomingStream stream, byte[] message) {
        try {
            StreamExtent extent = new StreamExtent();
            int length = extent.isComplete(message, message.length) ? extent.length() : message.length;
            receiver.stream(stream, Arrays.copyOf(message, length));
        } catch (CodecException cause) {
            receiver.malformed(stream, cause);
        }
    }

    @Override
    public void resolve(String host, Consumer<Resolved> done) {
        List<InetAddress> found = isIpLiteral(host) ? List.of(GoAddress.of(host)) : network.resolve(host);
        execute(() -> done.accept(new Resolved(found, found.isEmpty() ? "lookup " + host + ": no such host" : "")));
    }

    private static boolean isIpLiteral(String host) {
        return host.indexOf(':') >= 0 || host.matches("[0-9.]+");
    }
}
