package dev.praetor.base.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lines as Consul 1.21.4 sends them to statsd, statsite and Datadog's agent. */
final class LineSinkTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final InetAddress loopback = InetAddress.getLoopbackAddress();

    private Metrics metrics(MetricSink sink) {
        return new Metrics(
                new MetricNames("consul", "vm", List.of("-consul.secret"), true),
                Duration.ZERO,
                List.of(sink),
                clock,
                timers);
    }

    private static void emitMetrics(Metrics metrics) {
        metrics.gauge("state.nodes", new Label("datacenter", "dc1")).set(3);
        metrics.counter("client.rpc").increment();
        metrics.counter("secret.calls").increment();
        metrics.gauge("version", new Label("version", "1.21.4"), new Label("pre_release", ""))
                .set(1);
        metrics.sample("api.http", new Label("method", "GET"), new Label("path", "v1 a:b"))
                .add(0.8407381);
    }

    private static String receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[2048], 2048);
        socket.setSoTimeout(10_000);
        StringBuilder all = new StringBuilder();
        while (all.indexOf("api.http") < 0) {
            socket.receive(packet);
            all.append(new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8));
        }
        return all.toString();
    }

    @Test
    void sendsToStatsd() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, loopback);
                Metrics metrics = metrics(LineSink.statsd("127.0.0.1", socket.getLocalPort()))) {
            emitMetrics(metrics);
            assertThat(receive(socket))
                    .isEqualTo("consul.vm.state.nodes.dc1:3.000000|g\nconsul.client.rpc:1.000000|c\n"
                            + "consul.vm.version.1.21.4.:1.000000|g\nconsul.api.http.GET.v1_a_b:0.840738|ms\n");
        }
    }

    @Test
    void sendsTagsToDatadogsAgentAndNoHost() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, loopback);
                Metrics metrics = metrics(LineSink.dogstatsd(
                        SinkAddress.network(":" + socket.getLocalPort()), List.of("env:test", "foo")))) {
            emitMetrics(metrics);
            assertThat(receive(socket))
                    .isEqualTo(
                            "consul.state.nodes:3|g|#env:test,foo,datacenter:dc1\nconsul.client.rpc:1|c|#env:test,foo\n"
                                    + "consul.version:1|g|#env:test,foo,version:1.21.4,pre_release\n"
                                    + "consul.api.http:0.840738|ms|#env:test,foo,method:GET,path:v1 a:b\n");
        }
    }

    @Test
    void sendsToAUnixSocketThatAppearsLateAndIsReplaced(@TempDir Path directory) throws Exception {
        assumeTrue(Epoll.isAvailable());
        Path socket = directory.resolve("dsd.socket");
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        try (Metrics metrics =
                metrics(LineSink.dogstatsd(SinkAddress.networkOrSocketFile("unix://" + socket), List.of("env:test")))) {
            metrics.counter("client.rpc").increment();
            for (int start = 0; start < 2; start++) {
                Queue<String> received = new ConcurrentLinkedQueue<>();
                Channel daemon = listen(loop, socket, received);
                await().until(() -> {
                    metrics.counter("client.rpc").increment();
                    return !received.isEmpty();
                });
                assertThat(received.peek()).startsWith("consul.client.rpc:1|c|#env:test\n");
                daemon.close().sync();
                Files.deleteIfExists(socket);
            }
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }

    private static Channel listen(EventLoopGroup loop, Path socket, Queue<String> received)
            throws InterruptedException {
        return new Bootstrap()
                .group(loop)
                .channel(EpollDomainDatagramChannel.class)
                .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
                        received.add(packet.content().toString(StandardCharsets.UTF_8));
                    }
                })
                .bind(new DomainSocketAddress(socket.toString()))
                .sync()
                .channel();
    }

    @Test
    void reconnectsToStatsite() throws IOException {
        int port;
        Metrics metrics;
        try (ServerSocket statsite = new ServerSocket(0, 5, loopback)) {
            port = statsite.getLocalPort();
            metrics = metrics(LineSink.statsite("127.0.0.1", port));
            metrics.counter("client.rpc").increment();
            try (Socket connection = statsite.accept()) {
                assertThat(firstLine(connection)).isEqualTo("consul.client.rpc:1.000000|c");
            }
        }
        try (ServerSocket statsite = new ServerSocket(port, 5, loopback)) {
            Thread emitter = Thread.ofVirtual()
                    .start(() -> await().pollInterval(Duration.ofMillis(50))
                            .forever()
                            .until(() -> {
                                metrics.counter("client.rpc").increment();
                                return Thread.currentThread().isInterrupted();
                            }));
            try (Socket connection = statsite.accept()) {
                assertThat(firstLine(connection)).startsWith("consul.client.rpc:");
            } finally {
                emitter.interrupt();
            }
        }
        metrics.close();
    }

    private static String firstLine(Socket connection) throws IOException {
        return new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))
                .readLine();
    }

    @Test
    void neverBlocksOnAnUnreachableSink() {
        try (Metrics metrics = metrics(LineSink.statsite("127.0.0.1", 1))) {
            Sample counter = metrics.counter("client.rpc");
            counter.increment(50_000);
            assertThat(counter.totalCount()).isEqualTo(50_000);
        }
    }

    @Test
    void userInputCannotEndALine() {
        List<Label> labels = List.of(new Label("tag", "a\nconsul.fake:9|g\r\u2028"), new Label("service", "web,x|y"));
        assertThat(LineFormat.STATSD.line("consul.q\nx|g", labels, 1, "c", List.of()))
                .isEqualTo("consul.q_x_g.a_consul.fake_9_g__.web,x_y:1.000000|c\n");
        assertThat(LineFormat.DOGSTATSD.line("consul.q", labels, 1, "c", List.of("own\ntag")))
                .isEqualTo("consul.q:1|c|#own_tag,tag:a_consul.fake:9_g__,service:web_x_y\n");
    }
}
