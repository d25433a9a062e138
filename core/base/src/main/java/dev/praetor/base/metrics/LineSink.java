package dev.praetor.base.metrics;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends values as lines of text ({@code telemetry.statsd_address}, {@code statsite_address}, {@code dogstatsd_addr}). A
 * dedicated thread batches them into packets from a bounded queue. Values are dropped if the queue is full or sending
 * fails, so recording never blocks.
 */
public final class LineSink implements MetricSink {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private static final int QUEUE_CAPACITY = 4096;
    private static final int MAX_PACKET = 1400;
    private static final long FLUSH_MILLIS = 100;
    /** The pause after a failure, during which values are dropped. */
    private static final long PAUSE_MILLIS = 1_000;

    private final LineFormat format;
    private final List<String> tags;
    private final Transport transport;
    private final String address;
    private final BlockingQueue<String> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
    private final Thread sender;
    private volatile boolean closed;
    private boolean failing;

    private LineSink(LineFormat format, List<String> tags, Transport transport, String address) {
        this.format = format;
        this.tags = List.copyOf(tags);
        this.transport = transport;
        this.address = address;
        sender = Thread.ofVirtual().name("metrics-" + address).start(this::run);
    }

    /** A sink for statsd, over UDP. */
    public static LineSink statsd(String host, int port) {
        return new LineSink(LineFormat.STATSD, List.of(), new UdpTransport(host, port), host + ":" + port);
    }

    /** A sink for statsite, over TCP. */
    public static LineSink statsite(String host, int port) {
        return new LineSink(LineFormat.STATSD, List.of(), new TcpTransport(host, port), host + ":" + port);
    }

    /**
     * A sink for Datadog's agent, over UDP or a Unix datagram socket.
     *
     * @param tags added to every value
     */
    public static LineSink dogstatsd(SinkAddress address, List<String> tags) {
        return switch (address) {
            case SinkAddress.Network(String host, int port) ->
                new LineSink(LineFormat.DOGSTATSD, tags, new UdpTransport(host, port), host + ":" + port);
            case SinkAddress.SocketFile(String path) ->
                new LineSink(LineFormat.DOGSTATSD, tags, new SocketFileTransport(path), path);
        };
    }

    @Override
    public boolean wantsHost() {
        return format != LineFormat.DOGSTATSD;
    }

    @Override
    public void gauge(String name, List<Label> labels, double value) {
        offer(name, labels, value, "g");
    }

    @Override
    public void counter(String name, List<Label> labels, double value) {
        offer(name, labels, value, "c");
    }

    @Override
    public void sample(String name, List<Label> labels, double value) {
        offer(name, labels, value, "ms");
    }

    @SuppressWarnings("FutureReturnValueIgnored") // values are dropped when the queue is full
    private void offer(String name, List<Label> labels, double value, String type) {
        queue.offer(format.line(name, labels, value, type, tags));
    }

    private void run() {
        ByteArrayOutputStream packet = new ByteArrayOutputStream(MAX_PACKET);
        long started = System.nanoTime();
        try {
            while (!closed) {
                String line = queue.poll(FLUSH_MILLIS, TimeUnit.MILLISECONDS);
                byte[] bytes = line == null ? new byte[0] : line.getBytes(StandardCharsets.UTF_8);
                boolean due = System.nanoTime() - started > FLUSH_MILLIS * 1_000_000
                        || packet.size() + bytes.length > MAX_PACKET;
                if (packet.size() > 0 && due) {
                    send(packet.toByteArray());
                    packet.reset();
                }
                if (packet.size() == 0) {
                    started = System.nanoTime();
                }
                packet.writeBytes(bytes);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(byte[] packet) throws InterruptedException {
        try {
            transport.send(packet);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.atWarn()
                        .addKeyValue("address", address)
                        .addKeyValue("error", String.valueOf(e.getMessage()))
                        .log("failed to send metrics");
            }
            failing = true;
            Thread.sleep(PAUSE_MILLIS);
            queue.clear();
        }
    }

    @Override
    public void close() {
        closed = true;
        sender.interrupt();
        try {
            transport.close();
        } catch (IOException e) {
            // Nothing more is sent either way.
        }
    }
}
