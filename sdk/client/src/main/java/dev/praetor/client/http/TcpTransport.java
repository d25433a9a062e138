package dev.praetor.client.http;

import dev.praetor.client.time.DaemonThreadFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** HTTP/1.1 over TCP and TLS, using the JDK's client. */
final class TcpTransport implements Transport {

    private final HttpClient http;
    private final TransportSettings settings;

    /**
     * Uses one thread, which is enough for a thousand pending responses. The JDK's default executor would start sixty.
     */
    TcpTransport(TransportSettings settings) {
        ThreadPoolExecutor thread = new ThreadPoolExecutor(
                1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new DaemonThreadFactory("praetor-client-http"));
        thread.allowCoreThreadTimeOut(true);
        // With HTTP/2 enabled, the first request on each connection would offer an upgrade.
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(thread);
        SSLContext tls = settings.tls();
        this.http = (tls == null ? builder : builder.sslContext(tls)).build();
        this.settings = settings;
    }

    @Override
    public CompletableFuture<AgentResponse> send(Address address, Request request, String token, SendGate gate) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(address.url() + request.target()))
                .method(request.method(), new GatedBody(request, gate));
        settings.headers(token).forEach(builder::header);
        Consumer<byte[]> events = request.events();
        if (events != null) {
            builder.header("Accept", AgentResponse.EVENT_STREAM + ", application/json");
        }
        CompletableFuture<HttpResponse<byte[]>> sent = http.sendAsync(builder.build(), head -> body(head, events));
        return new DependentFuture<>(sent, sent.thenApply(TcpTransport::toResponse));
    }

    /**
     * The JDK's client does not say when it starts to send. But it needs the body's length for the headers, and asks for
     * it once it has a connection.
     */
    private static final class GatedBody implements HttpRequest.BodyPublisher {

        private final Request request;
        private final SendGate gate;

        GatedBody(Request request, SendGate gate) {
            this.request = request;
            this.gate = gate;
        }

        @Override
        public long contentLength() {
            // With this property, the JDK also resends writes when a connection closes without a response.
            if (gate.isPassed()
                    && !request.isRead()
                    && System.getProperty("jdk.httpclient.enableAllMethodRetry") != null) {
                throw new IllegalStateException("the connection was closed without a response");
            }
            gate.pass();
            return request.body().length;
        }

        @Override
        public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
            BodyPublishers.ofByteArray(request.body()).subscribe(subscriber);
        }
    }

    private static BodySubscriber<byte[]> body(HttpResponse.ResponseInfo head, @Nullable Consumer<byte[]> events) {
        if (events == null
                || head.statusCode() != 200
                || !head.headers().firstValue("content-type").orElse("").startsWith(AgentResponse.EVENT_STREAM)) {
            return BodySubscribers.ofByteArray();
        }
        return BodySubscribers.mapping(
                BodySubscribers.ofByteArrayConsumer(chunk -> chunk.ifPresent(events)), ended -> new byte[0]);
    }

    private static AgentResponse toResponse(HttpResponse<byte[]> response) {
        Map<String, String> headers = new HashMap<>();
        response.headers().map().forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0)));
        return new AgentResponse(response.statusCode(), headers, response.body());
    }

    /** The JDK's client is closeable only on Java 21 and later. On older versions it stops when garbage collected. */
    @Override
    public void close() {
        try {
            HttpClient.class.getMethod("shutdownNow").invoke(http);
        } catch (ReflectiveOperationException olderJava) {
            // Before Java 21 there is nothing to close.
        }
    }
}
