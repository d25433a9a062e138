package dev.praetor.rpc.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.ChannelTakeover;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.rpc.SnapshotRpcHandler;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import dev.praetor.rpc.support.Calls;
import dev.praetor.rpc.support.Consul;
import dev.praetor.rpc.support.TestTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the server port against Consul in both directions: calls to a Consul server, and calls from a Consul client
 * agent that Praetor's port forwards to that server. Skipped with a message unless {@code CONSUL_BINARY} is set.
 */
@Timeout(120)
@Tag("consul")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class RealConsulTest {

    private static final Duration LONG = Duration.ofSeconds(20);
    /** The protocol parameter that disables TLS. */
    private static final String PLAIN = "plain";

    private static final String SERVER = "127.0.0.71";
    /** The address that the Consul server advertises, where Praetor's port listens. */
    private static final String ADVERTISED = "127.0.0.72";

    private static final String CLIENT = "127.0.0.73";

    @TempDir
    Path directory;

    private final Loops loops = Loops.create(1);
    private final List<AutoCloseable> open = new ArrayList<>();
    private int serfPort;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
        loops.close();
    }

    /** Returns the arguments that make an agent require TLS, with a certificate from src/test/resources/tls. */
    private List<String> tls(boolean secure, String certificate) throws Exception {
        if (!secure) {
            return List.of();
        }
        for (String file : List.of("ca.pem", certificate + ".pem", certificate + ".key")) {
            try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/tls/" + file))) {
                Files.write(directory.resolve(file), in.readAllBytes());
            }
        }
        String rules = "verify_incoming = " + certificate.equals("server")
                + " verify_outgoing = true verify_server_hostname = true ";
        String files = String.format(
                "ca_file = \"%s/ca.pem\" cert_file = \"%s/%s.pem\" key_file = \"%s/%s.key\" ",
                directory, directory, certificate, directory, certificate);
        // The tls stanza was added in 1.12.
        return List.of(
                "-hcl",
                Consul.minorVersion() < 12
                        ? rules + files
                        : "tls { internal_rpc { " + rules + "} defaults { " + files + "} }");
    }

    private static TransportSecurity security(String protocol) {
        return isSecure(protocol) ? TestTls.of("client", protocol) : TransportSecurity.PLAIN;
    }

    private static boolean isSecure(String protocol) {
        return !protocol.equals(PLAIN);
    }

    private ServerAddress server(boolean secure) throws Exception {
        int port = Consul.freePort(SERVER);
        serfPort = Consul.freePort(ADVERTISED);
        List<String> arguments = new ArrayList<>(List.of(
                "-dev",
                "-bind",
                SERVER,
                "-serf-lan-bind",
                ADVERTISED,
                "-advertise",
                ADVERTISED,
                "-serf-lan-port",
                "" + serfPort,
                "-serf-wan-port",
                "-1",
                "-server-port",
                "" + port));
        arguments.addAll(tls(secure, "server"));
        Consul consul = new Consul(directory, "srv", SERVER, arguments.toArray(String[]::new));
        open.add(consul);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> consul.get("/v1/status/leader").contains(ADVERTISED));
        return new ServerAddress("dc1", "srv", new InetSocketAddress(SERVER, port), false);
    }

    private ConnectionPool pool(String protocol) throws Exception {
        Dialer dialer = new Dialer(loops, security(protocol), InetAddress.getByName(CLIENT));
        ConnectionPool pool = new ConnectionPool(dialer, PoolSettings.SERVER);
        open.add(pool);
        return pool;
    }

    private static byte[] body(Map<String, ?> fields) {
        return MsgpackWriter.encode(new TreeMap<>(fields), Codecs.ANY);
    }

    private static byte[] set(String value) {
        return body(Map.of("Datacenter", "dc1", "Op", "set", "DirEnt", Map.of("Key", "k", "Value", value)));
    }

    private static Map<?, ?> map(byte[] body) {
        return (Map<?, ?>) Objects.requireNonNull(new MsgpackReader(body).any());
    }

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, "TLSv1.2", "TLSv1.3"})
    void serverRespondsToOurCalls(String protocol) throws Exception {
        ServerAddress server = server(isSecure(protocol));
        ConnectionPool pool = pool(protocol);
        byte[] emptyBody = {(byte) 0x80};

        assertThat(Calls.get(pool.call(server, "Status.Ping", emptyBody, LONG))).isEqualTo(emptyBody);
        assertThat(new MsgpackReader(Calls.get(pool.call(server, "Status.Leader", emptyBody, LONG))).string())
                .startsWith(ADVERTISED + ":");
        byte[] set = set("x".repeat(300_000));
        assertThat(Calls.get(pool.call(server, "KVS.Apply", set, LONG))).containsExactly(0xc2);
        Map<?, ?> found =
                map(Calls.get(pool.call(server, "KVS.Get", body(Map.of("Datacenter", "dc1", "Key", "k")), LONG)));
        assertThat((List<?>) found.get("Entries")).hasSize(1);
        long index = (Long) found.get("Index");

        List<CompletableFuture<byte[]>> replies = new ArrayList<>();
        for (int count = 0; count < 500; count++) {
            replies.add(Calls.future(pool.call(server, "Status.Leader", emptyBody, LONG)));
        }
        for (CompletableFuture<byte[]> each : replies) {
            Calls.get(each);
        }

        var blocking = pool.call(
                server, "KVS.Get", body(Map.of("Datacenter", "dc1", "Key", "k", "MinQueryIndex", index)), LONG);
        CompletableFuture<byte[]> woken = Calls.future(pool.call(
                server, "KVS.Get", body(Map.of("Datacenter", "dc1", "Key", "k", "MinQueryIndex", index)), LONG));
        assertThat(Calls.failure(pool.call(
                        server,
                        "KVS.Get",
                        body(Map.of("Datacenter", "dc1", "Key", "k", "MinQueryIndex", index)),
                        Duration.ofMillis(200))))
                .isInstanceOf(CallFailedException.class);
        blocking.cancel();
        assertThat(Calls.failure(pool.call(server, "Nope.Get", emptyBody, LONG)))
                .isInstanceOf(RemoteException.class)
                .hasMessage("rpc: can't find service Nope.Get");
        assertThat(Calls.failure(pool.call(server, "KVS.Get", body(Map.of("Datacenter", "nowhere")), LONG)))
                .hasMessage("No path to datacenter");
        Calls.get(pool.call(server, "KVS.Apply", set("y"), LONG));
        assertThat((Long) map(Calls.get(woken)).get("Index")).isGreaterThan(index);
        assertThat(pool.size()).isOne();
    }

    /**
     * Over TLS, Consul disconnects without reading the client's close_notify, so a reset can discard its last data.
     * Callers retry.
     */
    private static byte[] save(SnapshotDialer dialer, ServerAddress server) throws Exception {
        try (SnapshotExchange exchange = dialer.open(server)) {
            exchange.output().write(body(Map.of("AllowStale", false, "Datacenter", "dc1", "Op", 0L, "Token", "")));
            exchange.output().close();
            assertThat(map(exchange.readValue(10_000)).get("Error")).isEqualTo("");
            return exchange.input().readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, "TLSv1.2", "TLSv1.3"})
    void serverSavesAndRestoresASnapshot(String protocol) throws Exception {
        ServerAddress server = server(isSecure(protocol));
        SnapshotDialer dialer = new SnapshotDialer(new Dialer(loops, security(protocol)));
        byte[] snapshot = await().ignoreExceptions().until(() -> save(dialer, server), saved -> saved.length > 1000);
        assertThat(HexFormat.of().formatHex(snapshot, 0, 3)).isEqualTo("1f8b08");
        if (isSecure(protocol)) {
            // The reset described at save() can also occur here, and a restore cannot simply be retried.
            return;
        }
        try (SnapshotExchange exchange = dialer.open(server)) {
            exchange.output().write(body(Map.of("AllowStale", false, "Datacenter", "dc1", "Op", 1L, "Token", "")));
            exchange.output().write(snapshot);
            exchange.output().close();
            assertThat(map(exchange.readValue(10_000)).get("Error")).isEqualTo("");
            assertThat(exchange.input().read()).isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, "TLSv1.2", "TLSv1.3"})
    void clientAgentWorksThroughOurPort(String protocol) throws Exception {
        ServerAddress server = server(isSecure(protocol));
        ConnectionPool pool = pool(protocol);
        TransportSecurity portSecurity = isSecure(protocol) ? TestTls.of("server", protocol) : TransportSecurity.PLAIN;
        Set<String> methods = ConcurrentHashMap.newKeySet();
        CallHandler calls = (method, body, origin) -> {
            methods.add(method);
            return pool.call(server, method, body, Duration.ofMinutes(11));
        };
        ServerPort port = new ServerPort(
                loops,
                new PortServices(calls)
                        .takeover(PortProtocol.GRPC, relay(server, security(protocol)))
                        .snapshots(forwardSnapshots(server, security(protocol))),
                () -> PortLimits.DEFAULT,
                portSecurity,
                RpcObserver.NONE);
        open.add(port);
        port.bind(new InetSocketAddress(ADVERTISED, server.address().getPort()));
        List<String> arguments = new ArrayList<>(List.of(
                "-data-dir",
                directory.resolve("cli").toString(),
                "-bind",
                CLIENT,
                "-serf-lan-port",
                "" + Consul.freePort(CLIENT),
                "-server-port",
                "" + server.address().getPort(),
                "-retry-join",
                ADVERTISED + ":" + serfPort));
        arguments.addAll(tls(isSecure(protocol), "client"));
        Consul agent = new Consul(directory, "cli", CLIENT, arguments.toArray(String[]::new));
        open.add(agent);
        await().atMost(Duration.ofSeconds(40))
                .until(() -> agent.get("/v1/catalog/nodes").contains("\"cli\""));

        assertThat(agent.put("/v1/kv/a", "x".repeat(400_000))).isEqualTo("true");
        assertThat(agent.get("/v1/kv/a?raw")).hasSize(400_000);
        for (int count = 0; count < 200; count++) {
            assertThat(agent.put("/v1/kv/many/" + count, "y".repeat(5_000))).isEqualTo("true");
        }
        assertThat(agent.get("/v1/kv/many?recurse")).hasSizeGreaterThan(1_000_000);
        String index = agent.get("/v1/kv/many/1").replaceAll("(?s).*\"ModifyIndex\":(\\d+).*", "$1");
        CompletableFuture<String> woken =
                CompletableFuture.supplyAsync(() -> agent.get("/v1/kv/many/1?wait=60s&index=" + index));
        agent.put("/v1/kv/many/1", "z");
        assertThat(Calls.get(woken)).contains("\"Value\":\"eg==\"");
        assertThat(agent.get("/v1/kv/none?dc=nowhere")).endsWith("No path to datacenter");
        agent.put("/v1/agent/service/register", "{\"Name\":\"web\",\"Port\":80}");
        await().until(() -> agent.get("/v1/catalog/service/web").contains("\"web\""));
        byte[] snapshot = await().until(() -> agent.bytes("/v1/snapshot"), saved -> saved.length > 1000);
        assertThat(HexFormat.of().formatHex(snapshot, 0, 3)).isEqualTo("1f8b08");
        if (!isSecure(protocol)) {
            assertThat(agent.put("/v1/snapshot", snapshot)).isEmpty();
            assertThat(agent.put("/v1/snapshot", new byte[10]))
                    .contains("failed to decompress snapshot: gzip: invalid header");
        }
        assertThat(methods).contains("KVS.Apply", "KVS.Get", "KVS.List", "Catalog.Register");
    }

    /** Forwards snapshot requests to the server and relays its responses. */
    private SnapshotRpcHandler forwardSnapshots(ServerAddress server, TransportSecurity security) {
        SnapshotDialer dialer = new SnapshotDialer(new Dialer(loops, security));
        return exchange -> {
            try (SnapshotExchange upstream = dialer.open(server)) {
                upstream.output().write(exchange.readValue(10_000));
                exchange.input().transferTo(upstream.output());
                upstream.output().close();
                exchange.output().write(upstream.readValue(10_000));
                upstream.input().transferTo(exchange.output());
            } catch (CallFailedException cause) {
                throw new IOException(cause);
            }
        };
    }

    /** Proxies a protocol's connections to the server byte for byte. */
    private ChannelTakeover relay(ServerAddress server, TransportSecurity security) {
        Dialer dialer = new Dialer(loops, security);
        return (client, origin) -> {
            client.config().setAutoRead(false);
            CompletableFuture<Channel> dialed = new CompletableFuture<>();
            client.pipeline().addLast(new Pipe(dialed));
            dialer.dial(server, PortProtocol.GRPC, client.eventLoop(), new DialListener() {
                @Override
                public void connected(Channel channel) {
                    channel.pipeline().addLast(new Pipe(CompletableFuture.completedFuture(client)));
                    dialed.complete(channel);
                    client.config().setAutoRead(true);
                }

                @Override
                @SuppressWarnings("FutureReturnValueIgnored") // the client sees the close
                public void failed(CallFailedException cause) {
                    client.close();
                }
            });
        };
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed connection is closed, which its peer sees
    private static final class Pipe extends ChannelInboundHandlerAdapter {
        private final CompletableFuture<Channel> other;

        Pipe(CompletableFuture<Channel> other) {
            this.other = other;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            other.thenAccept(channel -> channel.writeAndFlush(message));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            other.thenAccept(Channel::close);
        }
    }
}
