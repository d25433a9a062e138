package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.socket.SleepingEventLoopGroup;
import dev.praetor.base.time.Clock;
import dev.praetor.protocol.Encodings;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server on an event loop that also receives RPC responses, as on a client agent. */
class SharedLoopTest {

    private final EventLoopGroup loop = new SleepingEventLoopGroup(
            1, "shared", Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    private HttpServer server;
    private InetSocketAddress address;

    @BeforeEach
    void start() throws IOException {
        Routes routes = new Routes();
        routes.get("/v1/inline", "").handler(_ -> Reply.of(encodingThread()));
        routes.get("/v1/forwarded", "").handler(_ -> {
            PendingReply<Response> reply = new PendingReply<>();
            loop.execute(() -> reply.succeed(encodingThread()));
            return reply;
        });
        LiveSettings settings = new LiveSettings(HttpSettings.defaults());
        server = new HttpServer(routes, settings, RequestObserver.NONE, RequestAuditor.NONE, Clock.SYSTEM, loop);
        address = server.bind(new InetSocketAddress("127.0.0.1", 0));
    }

    @AfterEach
    void stop() {
        server.close();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    /** Returns a response of unknown size that names the thread that encodes it. */
    private static Response encodingThread() {
        return Response.json(
                Encodings.NONE, "name", out -> out.string(Thread.currentThread().getName()));
    }

    private String get(String path) throws IOException {
        try (RawClient client = new RawClient(address)) {
            return client.send("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                    .readResponse();
        }
    }

    @Test
    void encodesOnTheLoopOnlyWhatTheHandlerBuiltThere() throws IOException {
        assertThat(get("/v1/inline")).contains("\"shared-");
        assertThat(get("/v1/forwarded")).contains("\"http-worker-");
    }

    @Test
    void closesItsConnectionsButNotTheLoop() throws IOException {
        try (RawClient client = new RawClient(address)) {
            client.send("GET /v1/inline HTTP/1.1\r\nHost: localhost\r\n\r\n").readResponse();
            server.close();

            assertThat(client.readAll()).isEmpty();
        }
        assertThat(loop.isShuttingDown()).isFalse();
    }
}
