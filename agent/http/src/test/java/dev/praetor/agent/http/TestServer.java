package dev.praetor.agent.http;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.tls.ServerTls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.zip.CRC32;

/** A real server on a free port, with endpoints that echo, block, fail and return large responses. */
final class TestServer implements AutoCloseable {
    static final int SMALL_BODY = 100;

    final AtomicInteger cancelled = new AtomicInteger();
    final Queue<PendingReply<Response>> parked = new ConcurrentLinkedQueue<>();
    final InetSocketAddress address;
    final Queue<Streaming.Output> streams = new ConcurrentLinkedQueue<>();
    final AtomicInteger streamsStopped = new AtomicInteger();
    final Queue<String> uploadErrors = new ConcurrentLinkedQueue<>();
    final Semaphore uploadGate = new Semaphore(0);
    final AtomicLong uploaded = new AtomicLong();
    /** The names passed to {@code /v1/call}, in order. */
    final Queue<String> calls = new ConcurrentLinkedQueue<>();
    /** Runs within each of these requests, on their event loop. */
    volatile Runnable onCall = () -> {};

    private final HttpServer server;
    private final LiveSettings live;

    TestServer() {
        this(HttpSettings.defaults());
    }

    TestServer(HttpSettings settings) {
        this(settings, 2, BodyMemory.ofProcess());
    }

    TestServer(HttpSettings settings, int loops, BodyMemory memory) {
        live = new LiveSettings(settings);
        Routes routes = new Routes();
        routes.get("/v1/echo/", "").handler(TestServer::echo);
        routes.put("/v1/echo/", "").handler(TestServer::echo);
        routes.delete("/v1/echo/", "").handler(TestServer::echo);
        routes.put("/v1/small/", "").bodyLimit(SMALL_BODY).handler(TestServer::rejectLarge);
        routes.get("/v1/exact", "")
                .handler(request -> Reply.of(Response.json("\"exact\"".getBytes(StandardCharsets.UTF_8))));
        routes.get("/v1/both", "").handler(request -> Reply.of(Response.json("1".getBytes(StandardCharsets.UTF_8))));
        routes.get("/v1/both/", "").handler(request -> Reply.of(Response.json("2".getBytes(StandardCharsets.UTF_8))));
        routes.get("/v1/call", "").handler(request -> {
            calls.add(request.parameters().text("name"));
            onCall.run();
            return Reply.of(Responses.TRUE);
        });
        routes.get("/v1/wait", "").handler(this::park);
        routes.put("/v1/wait", "").handler(this::park);
        routes.get("/v1/large", "").handler(TestServer::large);
        routes.get("/v1/stream", "").handler(this::stream);
        routes.put("/v1/upload/", "").streamsBody().handler(this::upload);
        routes.get("/v1/fails", "").handler(request -> {
            throw new IllegalStateException("broken endpoint");
        });
        server = new HttpServer(routes, live, RequestObserver.NONE, RequestAuditor.NONE, Clock.SYSTEM, loops, memory);
        try {
            address = server.bind(new InetSocketAddress("127.0.0.1", 0));
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    private static Reply<Response> echo(Request request) {
        String text = request.method() + " " + request.argumentText() + " "
                + new String(request.body(), StandardCharsets.UTF_8);
        return Reply.of(new Response(200, "text/plain", List.of(), text.getBytes(StandardCharsets.UTF_8)));
    }

    private static Reply<Response> rejectLarge(Request request) {
        if (request.argumentText().isEmpty()) {
            throw new HttpError(400, "Missing key name");
        }
        if (request.bodyLength() > SMALL_BODY) {
            throw Responses.tooLarge(request.bodyLength(), SMALL_BODY, "kv_max_value_size");
        }
        return Reply.of(Responses.TRUE);
    }

    /** Counts and sums a streamed body on its own thread. The path can make it read slowly or not at all. */
    private Reply<Response> upload(Request request) {
        if (request.argumentText().equals("refused")) {
            throw new HttpError(500, "refused");
        }
        PendingReply<Response> reply = new PendingReply<>();
        Thread.ofPlatform().daemon().start(() -> {
            CRC32 sum = new CRC32();
            long length = 0;
            byte[] buffer = new byte[7_000];
            try (InputStream in = request.bodyStream()) {
                if (request.argumentText().equals("gated")) {
                    uploadGate.acquireUninterruptibly();
                }
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    sum.update(buffer, 0, count);
                    length += count;
                    uploaded.set(length);
                }
                reply.succeed(Response.text(200, length + " " + sum.getValue()));
            } catch (IOException e) {
                uploadErrors.add(String.valueOf(e.getMessage()));
                reply.fail(new HttpError(500, String.valueOf(e.getMessage())));
            }
        });
        return reply;
    }

    private Reply<Response> park(Request request) {
        PendingReply<Response> reply = new PendingReply<>(cancelled::incrementAndGet);
        parked.add(reply);
        return reply;
    }

    private Reply<Response> stream(Request request) {
        return Reply.of(Response.streaming(output -> {
            streams.add(output);
            return streamsStopped::incrementAndGet;
        }));
    }

    private static Reply<Response> large(Request request) {
        int size = Integer.parseInt(request.parameters().text("size"));
        return Reply.of(
                new Response(200, "text/plain", List.of(), "x".repeat(size).getBytes(StandardCharsets.UTF_8)));
    }

    /** Serves TLS on an additional port. */
    InetSocketAddress bindTls(Supplier<ServerTls> tls) {
        try {
            return server.bind(new InetSocketAddress("127.0.0.1", 0), tls);
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    /** Serves on a Unix socket too. */
    void bind(Path socket, UnixSocketFile owner) throws IOException {
        server.bind(socket, owner, null);
    }

    /** Replaces the settings. */
    void reload(HttpSettings settings) {
        live.replace(settings);
    }

    RawClient connect() {
        return new RawClient(address);
    }

    /** Sends one request on a new connection and returns the full response. */
    String exchange(String request) {
        try (RawClient client = connect()) {
            return client.send(request).readAll();
        }
    }

    /** Sends a request without a body and returns the full response. */
    String call(String method, String target, String... headers) {
        String extraHeaders = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
        return exchange(
                method + " " + target + " HTTP/1.1\r\nHost: x\r\n" + extraHeaders + "Connection: close\r\n\r\n");
    }

    void drain() {
        server.drain();
    }

    void drain(Duration idleGrace) {
        server.drain(idleGrace);
    }

    void stopListening() {
        server.stopListening();
    }

    @Override
    public void close() {
        server.close();
    }
}
