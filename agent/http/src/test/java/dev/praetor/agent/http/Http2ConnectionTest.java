package dev.praetor.agent.http;

import static dev.praetor.agent.http.Http2Fixture.fields;
import static io.netty.handler.codec.http2.Http2FrameTypes.CONTINUATION;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.http.Http2Fixture.Stream;
import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Error;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits and deadlines of HTTP/2, frame by frame. {@link HttpVersionsTest} uses a real client. */
final class Http2ConnectionTest implements RequestAuditor {
    private static final int MEMORY = 8 << 20;
    private static final int WINDOW = 65_535;
    private static final int MAX_BODY = 500_000;
    private static final int FRAME = 16_384;
    private static final byte[] SHARED = new byte[MEMORY / 5 * 2];

    private final BodyMemory memory = new BodyMemory(MEMORY);
    private final List<Http2Fixture> connections = new ArrayList<>();
    private final List<PendingReply<Response>> parked = new ArrayList<>();
    private final List<Streaming.Output> outputs = new ArrayList<>();
    private final List<InputStream> uploads = new ArrayList<>();
    private final List<String> audited = new ArrayList<>();
    private int canceled;
    private int stopped;
    private HttpServerContext server = server(HttpTimeouts.NONE, 0);

    private HttpServerContext server(HttpTimeouts timeouts, int maxStreams) {
        Routes routes = new Routes();
        routes.get("/v1/header", "")
                .handler(request -> Reply.of(Response.text(
                        200, String.valueOf(request.header(request.parameters().text("name"))))));
        routes.put("/v1/length", "").handler(request -> Reply.of(Response.text(200, "" + request.body().length)));
        routes.get("/v1/wait", "").handler(_ -> park());
        routes.put("/v1/wait", "").handler(_ -> park());
        routes.get("/v1/huge", "").handler(_ -> Reply.of(new Response(200, null, List.of(), new byte[MEMORY])));
        routes.get("/v1/shared", "").handler(_ -> Reply.of(new Response(200, null, List.of(), SHARED)));
        routes.get("/v1/copy", "").handler(_ -> Reply.of(new Response(200, null, List.of(), SHARED.clone())));
        routes.get("/v1/stream", "")
                .handler(_ -> Reply.of(Response.streaming(output -> {
                    outputs.add(output);
                    return () -> stopped++;
                })));
        routes.put("/v1/upload", "").streamsBody().handler(request -> {
            uploads.add(request.bodyStream());
            return park();
        });
        HttpSettings defaults = HttpSettings.defaults();
        HttpSettings settings = new HttpSettings(
                List.of(new Response.Header("Keep-Alive", "timeout=5"), new Response.Header("X-Team", "a")),
                List.of(),
                List.of(),
                200_000,
                true,
                Duration.ZERO,
                defaults.kvMaxValueSize(),
                defaults.txnMaxRequestLength(),
                2,
                Duration.ZERO,
                false,
                true,
                "allow",
                false,
                defaults.queryTimes(),
                new HttpSettings.Hosts(List.of(), false, false),
                timeouts,
                MAX_BODY,
                maxStreams);
        return Http2Fixture.context(routes, settings, memory, this);
    }

    private Reply<Response> park() {
        PendingReply<Response> reply = new PendingReply<>(() -> canceled++);
        parked.add(reply);
        return reply;
    }

    @Override
    public boolean covers(String method) {
        return true;
    }

    @Override
    public IntConsumer begin(AuditedRequest request) {
        return status -> audited.add(request.method() + " " + request.host() + request.escapedPath() + " " + status);
    }

    private Http2Fixture connect(int window) {
        Http2Fixture connection = new Http2Fixture(server, window);
        connections.add(connection);
        return connection;
    }

    @AfterEach
    void everythingIsReleased() {
        connections.forEach(Http2Fixture::close);
        BodyMemory.Share share = memory.share(Http2Fixture.CLIENT);
        assertThat(share.hold(MEMORY)).as("all memory is free").isTrue();
        share.hold(0);
        assertThat(server.connections().acquire(Http2Fixture.CLIENT)).isTrue();
        assertThat(server.connections().acquire(Http2Fixture.CLIENT)).isTrue();
        server.workers().close();
    }

    @Test
    void translatesTheAuthorityCookiesAndResponseHeaders() {
        Http2Fixture client = connect(WINDOW);
        Stream cookies = client.get("/v1/header?name=Cookie", "cookie", "a=1", "accept", "*/*", "cookie", "b=2");
        assertThat(cookies.body).hasToString("a=1; b=2");
        assertThat(cookies.fields.get("x-team")).hasToString("a");
        assertThat(cookies.fields.get("keep-alive")).isNull();
        assertThat(client.get("/v1/header?name=Host", "host", "localhost").body).hasToString("localhost");
        assertThat(client.send(
                                fields("GET", "/v1/header")
                                        .authority("rebound.example")
                                        .add("accept-language", "en"),
                                true)
                        .statuses)
                .containsExactly("403");
        assertThat(client.get("/v1/header", "host", "other").statuses).containsExactly("400");
        assertThat(audited)
                .containsExactly(
                        "GET localhost/v1/header 200",
                        "GET localhost/v1/header 200",
                        "GET rebound.example/v1/header 403",
                        "GET localhost/v1/header 400");
    }

    @Test
    void rejectsMalformedRequestsAndKeepsTheConnection() {
        Http2Fixture client = connect(WINDOW);
        String injected = "b\r\nx-consul-token: c";
        assertThat(client.get("/v1/header", "a", injected).reset).isEqualTo(Http2Error.PROTOCOL_ERROR);
        assertThat(Http2Heads.request(fields("GET", "/", "a", injected), true))
                .isInstanceOf(HeadParser.Result.Refused.class);
        assertThat(client.get("/v1/header%zz").statuses).containsExactly("400");
        assertThat(client.get("http://localhost/v1/header").statuses).containsExactly("400");
        assertThat(client.get("/v1/header", "expect", "more").statuses).containsExactly("417");
        assertThat(client.get("/v1/header", "a", "b".repeat(210_000)).statuses).containsExactly("431");
        assertThat(client.get("/v1/header", "transfer-encoding", "chunked").reset)
                .isEqualTo(Http2Error.PROTOCOL_ERROR);
        assertThat(client.put("/v1/length", "content-length", "5").data(4, true).reset)
                .isEqualTo(Http2Error.PROTOCOL_ERROR);
        assertThat(client.get("/v1/header", "a", "b".repeat(190_000)).statuses).containsExactly("200");
    }

    @Test
    void aResetCancelsOnlyItsBlockingQuery() {
        Http2Fixture client = connect(WINDOW);
        Stream first = client.get("/v1/wait");
        Stream second = client.get("/v1/wait");
        first.cancel();
        assertThat(canceled).isEqualTo(1);
        parked.getLast().succeed(Responses.TRUE);
        client.exchange();
        assertThat(second.body).hasToString("true");
        assertThat(audited).containsExactly("GET localhost/v1/wait 499", "GET localhost/v1/wait 200");
    }

    @Test
    void limitsStreamsPerConnectionAndPerClient() {
        server = server(HttpTimeouts.NONE, Http2ServerConnection.MAX_STREAMS + 1);
        Http2Fixture first = connect(WINDOW);
        for (int i = 0; i < Http2ServerConnection.MAX_STREAMS; i++) {
            first.queue(fields("GET", "/v1/wait"), true);
        }
        assertThat(first.get("/v1/wait").reset).isEqualTo(Http2Error.REFUSED_STREAM);
        Http2Fixture second = connect(WINDOW);
        assertThat(second.get("/v1/wait").statuses).isEmpty();
        Stream excess = second.get("/v1/wait");
        assertThat(excess.statuses).containsExactly("429");
        assertThat(excess.body).contains("the limit is 1025", "limits.http_max_streams_per_client");

        first.close();
        assertThat(canceled).isEqualTo(Http2ServerConnection.MAX_STREAMS);
        assertThat(second.get("/v1/header").statuses).containsExactly("200");
    }

    @Test
    void yieldsToOtherConnectionsWithinOneRead() {
        Http2Fixture client = connect(WINDOW);
        for (int i = 0; i < 500; i++) {
            client.queue(fields("GET", "/v1/wait"), true);
        }
        client.server.pipeline().fireChannelRead(client.queued());
        assertThat(parked).hasSizeBetween(1, 64);
        assertThat(client.server.config().isAutoRead()).isFalse();
        client.exchange();
        assertThat(parked).hasSize(500);
        assertThat(client.server.config().isAutoRead()).isTrue();
    }

    @Test
    void stopsReadingFromAClientThatReadsNothing() {
        Http2Fixture client = connect(WINDOW);
        ChannelOutboundHandlerAdapter fullSocket = new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext context) {}
        };
        client.server.pipeline().addFirst(fullSocket);
        List<Stream> streams = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            // The redirect repeats the query in a header, which flow control does not cover.
            streams.add(client.get("/v1//header?" + "~".repeat(6000) + i));
        }
        assertThat(audited).hasSizeBetween(30, 60);
        assertThat(client.server.config().isAutoRead()).isFalse();

        client.server.pipeline().remove(fullSocket).flush();
        client.exchange();
        assertThat(streams).allMatch(each -> each.ended);
    }

    @Test
    void closesAConnectionThatResetsStreamsWithoutEnd() {
        Http2Fixture client = connect(WINDOW);
        for (int i = 0; i < 20_000 && client.goAway == null; i++) {
            client.queue(fields("GET", "/v1/wait"), true).cancel();
        }
        assertThat(client.goAway).isEqualTo(Http2Error.ENHANCE_YOUR_CALM);
        assertThat(canceled).isEqualTo(parked.size()).isGreaterThan(Http2ServerConnection.MAX_STREAMS);
    }

    @Test
    void smallRequestsCountTogether() {
        Http2Fixture client = connect(WINDOW);
        Stream last = client.get("/v1/wait");
        while (last.statuses.isEmpty()) {
            last = client.get("/v1/wait", "padding", "p".repeat(30_000));
        }
        assertThat(last.statuses).containsExactly("503");
        assertThat(parked.size()).isBetween(200, MEMORY / 30_000);
        assertThat(connect(WINDOW).get("/v1/header").statuses).containsExactly("200");
    }

    /** Starts blocking queries on new connections until one is rejected, and returns the last connection. */
    private Http2Fixture fillWithWatches(String query) {
        while (true) {
            Http2Fixture client = connect(WINDOW);
            for (int i = 0; i < 600; i++) {
                Stream watch = client.get("/v1/wait?" + query);
                if (!watch.statuses.isEmpty()) {
                    assertThat(watch.statuses).containsExactly("503");
                    assertThat(watch.body)
                            .startsWith("Too many blocking queries at once")
                            .contains(MEMORY + " bytes");
                    return client;
                }
            }
        }
    }

    /** Takes the free memory, as large uploads on another connection would. */
    private BodyMemory.Share takeTheRest() {
        BodyMemory.Share other = memory.share(Http2Fixture.CLIENT);
        long bytes = MEMORY;
        while (!other.hold(bytes, MEMORY)) {
            bytes -= 1 << 16;
        }
        return other;
    }

    @ParameterizedTest
    @ValueSource(strings = {"index=7", "hash=abc"})
    void watchesLeaveRoomForShortRequests(String query) {
        Http2Fixture client = fillWithWatches(query);
        int watches = parked.size();
        assertThat(watches).isBetween(1500, MEMORY / Http2ServerStream.OVERHEAD * 7 / 8);

        Stream upload = client.put("/v1/length").data(MAX_BODY, false);
        assertThat(upload.statuses).isEmpty();
        upload.cancel();
        for (int i = 0; i < 100; i++) {
            assertThat(client.get("/v1/wait?index=0&wait=10s").statuses).isEmpty();
            assertThat(client.send(fields("PUT", "/v1/wait?wait=10s"), true).statuses)
                    .isEmpty();
        }
        assertThat(parked).hasSize(watches + 200);
        assertThat(connect(WINDOW).get("/v1/wait?" + query).statuses)
                .as("another program's only watch")
                .isEmpty();

        for (PendingReply<Response> reply : parked) {
            reply.succeed(Responses.TRUE);
            connections.forEach(Http2Fixture::exchange);
        }
        for (int i = 0; i < 100; i++) {
            assertThat(client.get("/v1/wait?" + query).statuses).isEmpty();
        }
    }

    @Test
    void watchesAreRenewedWhileOtherRequestsFillThePool() {
        Http2Fixture client = connect(WINDOW);
        // Go beyond the first counted unit, so that a finished watch does not return it.
        BodyMemory.Share other = memory.share(Http2Fixture.CLIENT);
        while (other.hold(MEMORY) && other.hold(0)) {
            client.get("/v1/wait?index=7");
        }
        client.get("/v1/wait?index=7");
        client.get("/v1/wait?index=7");
        int watches = parked.size();
        other = takeTheRest();

        for (int i = 0; i < watches; i++) {
            parked.get(i).succeed(Responses.TRUE);
            client.exchange();
            assertThat(client.get("/v1/wait?index=8").statuses).isEmpty();
        }
        assertThat(parked).hasSize(2 * watches);
        other.hold(0);
    }

    @Test
    void smallRequestsOverdrawAFullPoolUpToALimit() {
        Http2Fixture client = fillWithWatches("index=7");
        BodyMemory.Share other = takeTheRest();
        int watches = parked.size();

        assertThat(client.put("/v1/length").data(100_000, true).statuses).containsExactly("503");
        Stream last;
        do {
            last = client.get("/v1/wait");
        } while (last.statuses.isEmpty());
        assertThat(last.body).startsWith("Too many large requests at once");
        assertThat(parked.size() - watches).isBetween(60, 80);
        other.hold(0);
    }

    @Test
    void watchesDoNotCountAgainstTheClientsLimitForOtherRequests() {
        server = server(HttpTimeouts.NONE, 2);
        Http2Fixture client = connect(WINDOW);
        Stream first = client.get("/v1/wait?index=7");
        client.get("/v1/wait?index=7");
        assertThat(client.get("/v1/wait?index=7").statuses).containsExactly("429");
        assertThat(client.get("/v1/header").statuses).containsExactly("200");

        first.cancel();
        assertThat(client.get("/v1/wait?index=7").statuses).isEmpty();
        assertThat(client.get("/v1/wait").statuses).isEmpty();
        assertThat(client.get("/v1/wait").statuses).isEmpty();
        assertThat(client.get("/v1/header").statuses).containsExactly("429");
    }

    @Test
    void aReaderMayPauseForMinutesBetweenWindowUpdates() {
        Http2Fixture client = connect(WINDOW);
        Stream download = client.get("/v1/copy");
        Stream snapshot = client.get("/v1/stream");
        outputs.getFirst().offer(new byte[SHARED.length]);
        outputs.getFirst().end();
        for (int i = 0; i < 2; i++) {
            client.advance(14 * 60);
            download.allow(SHARED.length / 2);
            snapshot.allow(SHARED.length / 2);
        }
        for (Stream each : List.of(download, snapshot)) {
            assertThat(each.reset).isNull();
            assertThat(each.body.length()).isEqualTo(SHARED.length);
            assertThat(each.ended).isTrue();
        }
    }

    @Test
    void aStalledReaderIsResetAfterFifteenMinutesHoweverMuchItHasRead() {
        Http2Fixture client = connect(SHARED.length - 1);
        Stream stalled = client.get("/v1/copy");
        client.advance(15 * 60);
        assertThat(stalled.reset).isNull();
        client.advance(30);
        assertThat(stalled.reset).isEqualTo(Http2Error.CANCEL);
    }

    @Test
    void aStalledReaderGivesWayToARejectedRequest() {
        Http2Fixture client = connect(WINDOW);
        Stream stalled = client.get("/v1/copy");
        client.advance(120);
        BodyMemory.Share other = memory.share(Http2Fixture.CLIENT);
        assertThat(other.hold(MEMORY / 4 * 3)).isFalse();

        client.advance(30);
        assertThat(stalled.reset).isEqualTo(Http2Error.CANCEL);
        assertThat(other.hold(MEMORY / 4 * 3)).isTrue();
        other.hold(0);

        client.advance(30);
        Stream later = client.get("/v1/copy");
        client.advance(120);
        assertThat(later.reset).as("the shortage is over").isNull();
    }

    @Test
    void aStalledReaderGivesWayToAResponseThatDoesNotFitInTheHeap() {
        Http2Fixture client = connect(WINDOW);
        Stream stalled = client.get("/v1/copy");
        client.advance(120);
        assertThatThrownBy(() -> Headroom.PROCESS.require(Integer.MAX_VALUE, "the response"))
                .isInstanceOf(MemoryLimitException.class);

        client.advance(30);
        assertThat(stalled.reset).isEqualTo(Http2Error.CANCEL);
    }

    @Test
    void aStalledReaderGivesWayBeforeThePoolIsFull() {
        Http2Fixture client = connect(WINDOW);
        Stream stalled = client.get("/v1/copy");
        client.advance(120);
        BodyMemory.Share other = memory.share(Http2Fixture.CLIENT);
        assertThat(other.hold(MEMORY / 2)).isTrue();

        client.advance(30);
        assertThat(stalled.reset).isEqualTo(Http2Error.CANCEL);
        other.hold(0);
    }

    @Test
    void stalledResponsesOfAllConnectionsMustFitInThePool() {
        List<Stream> streams = new ArrayList<>();
        for (String path : List.of("huge", "copy", "copy", "copy")) {
            streams.add(connect(WINDOW).get("/v1/" + path));
        }
        connections.forEach(each -> each.advance(60));
        assertThat(streams.stream().map(each -> each.reset == Http2Error.CANCEL))
                .containsExactly(true, false, false, true);
    }

    @Test
    void unreadResponsesCountOnceEachAndExpire() {
        Http2Fixture client = connect(0);
        List<Stream> streams = new ArrayList<>();
        for (String path : List.of("copy", "shared", "shared", "shared", "copy", "copy")) {
            streams.add(client.get("/v1/" + path));
        }
        assertThat(streams.stream().map(each -> each.statuses.getFirst()))
                .containsExactly("200", "200", "200", "200", "200", "503");

        Stream slow = streams.removeFirst();
        for (int i = 0; i < 5; i++) {
            slow.allow(1);
            client.advance(20);
        }
        assertThat(streams).allMatch(each -> each.reset == Http2Error.CANCEL);
        slow.allow(SHARED.length);
        assertThat(slow.body).hasSize(SHARED.length);
        assertThat(slow.ended).isTrue();
    }

    @Test
    void limitsBodiesWithAndWithoutALength() {
        Http2Fixture client = connect(WINDOW);
        Stream accepted = client.put("/v1/length", "expect", "100-continue");
        assertThat(accepted.statuses).containsExactly("100");
        assertThat(accepted.data(100, false).data(23, true).body).hasToString("123");
        assertThat(client.put("/v1/length").data(MAX_BODY, false).statuses).isEmpty();

        Stream announced = client.put("/v1/length", "content-length", "" + (MAX_BODY + 1), "expect", "100-continue");
        Stream unannounced = client.put("/v1/length").data(MAX_BODY + 1, false).data(FRAME, false);
        for (Stream each : List.of(announced, unannounced)) {
            assertThat(each.statuses).containsExactly("413");
            assertThat(each.body).contains("max size: 500000 bytes", "limits.http_max_request_body_size");
            assertThat(each.reset).isNull();
        }
        client.advance(5);
        assertThat(unannounced.reset).isEqualTo(Http2Error.NO_ERROR);
    }

    @Test
    void aStalledLargeBodyTimesOut() {
        Http2Fixture client = connect(WINDOW);
        Stream stalled = client.put("/v1/length").data(100_000, false);
        Stream slow = client.put("/v1/length");
        for (int i = 0; i < 4; i++) {
            slow.data(1, false);
            client.advance(20);
        }
        assertThat(stalled.statuses).containsExactly("408");
        assertThat(slow.data(1, true).body).hasToString("5");
    }

    @Test
    void rejectsUnfinishedBodiesThatWouldFillTheHeap() {
        List<Stream> unfinished = new ArrayList<>();
        do {
            unfinished.add(connect(WINDOW).put("/v1/length").data(MAX_BODY, false));
        } while (unfinished.getLast().statuses.isEmpty() && unfinished.size() < 100);

        assertThat(unfinished).hasSizeBetween(16, 20);
        assertThat(unfinished.getLast().statuses).containsExactly("503");
        assertThat(unfinished.getLast().body).startsWith("Too many large requests at once");
        assertThat(connections.getLast().put("/v1/length").data(100, true).body).hasToString("100");
        assertThat(unfinished.subList(0, unfinished.size() - 1)).allMatch(upload -> upload.statuses.isEmpty());

        // A finished upload would run on a worker thread, which the embedded channel does not support.
        unfinished.getFirst().cancel();
        assertThat(connect(WINDOW).put("/v1/length").data(MAX_BODY, false).statuses)
                .isEmpty();
    }

    @Test
    void aSlowHandlerPausesOnlyItsOwnUpload() throws IOException {
        Http2Fixture client = connect(WINDOW);
        Stream upload = client.put("/v1/upload");
        Random random = new Random(Seed.VALUE);
        int buffered = 0;
        for (int round = 0; round < 30; round++) {
            // Stopping before the window is empty lets the handler catch up between two frames.
            int left = random.nextBoolean() ? 0 : random.nextInt(100_000);
            while (upload.window > left) {
                int count = Math.min(FRAME, upload.window);
                upload.data(count, false);
                buffered += count;
            }
            assertThat(buffered).isBetween(1 << 19, 2 << 20);
            assertThat(client.put("/v1/length").data(10_000, true).body).hasToString("10000");
            int count = random.nextInt(buffered);
            uploads.getFirst().skipNBytes(count);
            buffered -= count;
            client.exchange();
        }
        upload.cancel();
        assertThatThrownBy(() -> uploads.getFirst().read()).hasMessage("unexpected EOF");
    }

    @Test
    void aStreamedResponseFollowsItsWindow() {
        Http2Fixture client = connect(10);
        Stream stream = client.get("/v1/stream");
        Streaming.Output output = outputs.getFirst();
        int accepted = 0;
        while (output.offer(new byte[1000])) {
            accepted++;
            client.exchange();
        }
        assertThat(accepted).isBetween(500, 600);
        assertThat(stream.body).hasSize(10);
        output.end();
        stream.allow(1 << 20);
        assertThat(stream.body).hasSize(accepted * 1000);
        assertThat(stream.ended).isTrue();
        assertThat(stopped).isEqualTo(1);

        Stream aborted = client.get("/v1/stream");
        outputs.getLast().abort();
        client.exchange();
        assertThat(aborted.reset).isEqualTo(Http2Error.INTERNAL_ERROR);
        assertThat(aborted.ended).isFalse();
    }

    @Test
    void transfersCountAsConnections() {
        Http2Fixture client = connect(WINDOW);
        Stream first = client.get("/v1/stream");
        client.get("/v1/stream");
        client.put("/v1/upload");
        assertThat(client.get("/v1/stream").statuses).containsExactly("429");
        assertThat(stopped).as("the rejected source").isEqualTo(1);
        assertThat(client.put("/v1/upload").body).contains("limits.http_max_conns_per_client");
        assertThat(uploads).hasSize(1);
        first.cancel();
        assertThat(client.get("/v1/stream").statuses).containsExactly("200");
    }

    @Test
    void requestTimeoutsEndAStreamAndTheOthersEndTheConnection() {
        server = server(
                new HttpTimeouts(
                        Duration.ofSeconds(10), Duration.ofSeconds(20), Duration.ofSeconds(50), Duration.ofSeconds(40)),
                0);
        Http2Fixture client = connect(WINDOW);
        Stream reading = client.put("/v1/length");
        Stream blocked = client.get("/v1/wait");
        client.advance(20);
        assertThat(reading.reset).isEqualTo(Http2Error.CANCEL);
        client.advance(29);
        assertThat(blocked.reset).isNull();
        client.advance(1);
        assertThat(blocked.reset).isEqualTo(Http2Error.CANCEL);
        client.advance(39);
        assertThat(client.server.isOpen()).isTrue();
        client.advance(1);
        assertThat(client.goAway).isEqualTo(Http2Error.NO_ERROR);
        assertThat(client.server.isOpen()).isFalse();

        Http2Fixture slow = connect(WINDOW);
        slow.get("/v1/wait");
        slow.frame(HEADERS, 0, 3, 1);
        slow.advance(9);
        assertThat(slow.server.isOpen()).isTrue();
        slow.advance(1);
        assertThat(slow.server.isOpen()).isFalse();
    }

    @Test
    void closesAConnectionWhoseHeaderBlockNeverEnds() {
        for (int size : new int[] {0, 1, FRAME}) {
            Http2Fixture client = connect(WINDOW);
            client.frame(HEADERS, 0, 1, size);
            for (int i = 0; i < 100 && client.server.isOpen(); i++) {
                client.frame(CONTINUATION, 0, 1, size);
            }
            assertThat(client.server.isOpen()).as("frames of %d bytes", size).isFalse();
        }
        Http2Fixture stalled = connect(WINDOW);
        stalled.frame(HEADERS, 0, 1, FRAME);
        for (int i = 0; i < 4; i++) {
            stalled.frame(CONTINUATION, 0, 1, FRAME);
        }
        stalled.advance(29);
        assertThat(stalled.server.isOpen()).isTrue();
        stalled.advance(31);
        assertThat(stalled.server.isOpen()).isFalse();
    }

    @Test
    void drainRepeatsBlockingQueriesAsPlainReadsAndThenCloses() {
        Http2Fixture client = connect(WINDOW);
        Stream blocking = client.get("/v1/wait?index=7");
        client.server.pipeline().fireUserEventTriggered(Http2Gate.Event.DRAIN);
        client.server.pipeline().fireUserEventTriggered(Http2Gate.Event.DRAIN);
        client.server.pipeline().fireUserEventTriggered(Http2Gate.Event.CLOSE_IF_IDLE);
        assertThat(canceled).isEqualTo(1);
        assertThat(parked).hasSize(2);

        parked.getLast().succeed(Responses.TRUE);
        client.exchange();
        assertThat(blocking.body).hasToString("true");

        client.server.pipeline().fireUserEventTriggered(Http2Gate.Event.CLOSE_IF_IDLE);
        client.advance(1);
        assertThat(client.server.isOpen()).isFalse();
    }

    @Test
    void finishesRunningRequestsAfterAnnouncingAShutdown() {
        Http2Fixture client = connect(WINDOW);
        Stream running = client.get("/v1/wait");
        client.server.pipeline().fireUserEventTriggered(Http2Gate.Event.SHUTDOWN);
        client.get("/v1/wait");
        assertThat(client.goAway).isEqualTo(Http2Error.NO_ERROR);
        assertThat(parked).hasSize(1);
        parked.getFirst().succeed(Responses.TRUE);
        client.exchange();
        assertThat(running.body).hasToString("true");
    }

    /** However the input is damaged and split, the server sends valid frames and releases everything. */
    @Test
    void survivesDamagedInput() {
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < 200; round++) {
            Http2Fixture client = connect(random.nextInt(100));
            for (String path : List.of("wait", "stream", "shared", "header")) {
                client.queue(fields("GET", "/v1/" + path, "a", "b".repeat(random.nextInt(20))), random.nextBoolean());
                client.queue(fields("PUT", "/v1/upload"), random.nextBoolean());
            }
            ByteBuf bytes = client.queued();
            for (int i = random.nextInt(3); i > 0; i--) {
                bytes.setByte(random.nextInt(bytes.readableBytes()), random.nextInt(256));
            }
            while (bytes.isReadable() && client.server.isOpen()) {
                client.server.writeInbound(bytes.readBytes(1 + random.nextInt(Math.min(40, bytes.readableBytes()))));
            }
            client.exchange();
            client.close();
            assertThat(canceled).isEqualTo(parked.size());
            assertThat(stopped).isEqualTo(outputs.size());
        }
    }
}
