package dev.praetor.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.time.ManualClientThread;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the expiry of last-known data, using a manual clock. */
final class LastKnownTest {

    private static final WatchQuery COLOUR = new WatchQuery("/v1/kv/colour", WatchQuery.CursorType.INDEX);
    private static final WatchQuery SHAPE = new WatchQuery("/v1/kv/shape", WatchQuery.CursorType.INDEX);

    @TempDir
    private Path directory;

    private final ManualClientThread thread = new ManualClientThread();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private LastKnown lastKnown;

    @BeforeEach
    void startApplication() {
        lastKnown = new LastKnown(directory, thread, Runnable::run, () -> now);
    }

    @AfterEach
    void close() {
        thread.close();
    }

    private void respond(WatchQuery request, String text) {
        lastKnown.store(request, new AgentResponse(200, Map.of(), text.getBytes(StandardCharsets.UTF_8)));
        thread.advance(Duration.ofSeconds(1));
    }

    private static String text(AgentResponse response) {
        return response == null ? "nothing" : response.text();
    }

    private void watchBoth() {
        lastKnown.begin(COLOUR);
        lastKnown.begin(SHAPE);
        respond(COLOUR, "blue");
        respond(SHAPE, "round");
    }

    @Test
    void anInstanceDecidesWhatIsSavedForItsKeys() {
        watchBoth();
        lastKnown.begin(COLOUR.asInstance("shop-1"));
        respond(COLOUR.asInstance("shop-1"), "accepted");
        respond(COLOUR, "rejected");
        startApplication();
        assertThat(text(lastKnown.begin(COLOUR.asInstance("shop-2")))).isEqualTo("accepted");
    }

    @Test
    void uncachedQueryNeitherReadsNorReplacesAnEntry() {
        watchBoth();
        respond(COLOUR.uncached(), "green");
        startApplication();

        assertThat(text(lastKnown.begin(COLOUR.uncached()))).isEqualTo("nothing");
        assertThat(text(lastKnown.begin(COLOUR))).isEqualTo("blue");
    }

    @Test
    void dropsEntryUnusedForThirtyDays() {
        watchBoth();
        now = now.plus(Duration.ofDays(31));
        startApplication();
        assertThat(text(lastKnown.begin(COLOUR))).isEqualTo("blue");
        respond(COLOUR, "red");
        startApplication();
        assertThat(text(lastKnown.begin(COLOUR))).isEqualTo("red");
        assertThat(text(lastKnown.begin(SHAPE))).isEqualTo("nothing");
    }

    @Test
    void keepsWatchedEntryThatNeverChanges() {
        watchBoth();
        now = now.plus(Duration.ofDays(31));
        respond(SHAPE, "square");
        startApplication();
        assertThat(text(lastKnown.begin(COLOUR))).isEqualTo("blue");
    }

    @Test
    void lookupsOfUnknownServicesDoNotAccumulate() {
        List<WatchQuery> unknown = IntStream.range(0, 1_500)
                .mapToObj(number -> new WatchQuery("/v1/health/service/" + number, WatchQuery.CursorType.INDEX))
                .toList();
        for (WatchQuery query : unknown) {
            lastKnown.store(query, new AgentResponse(200, Map.of(), "[]".getBytes(StandardCharsets.UTF_8)));
            lastKnown.end(query);
        }
        watchBoth();
        lastKnown.end(COLOUR);

        assertThat(unknown.stream().filter(query -> lastKnown.begin(query) != null))
                .hasSize(1_000);
        assertThat(text(lastKnown.begin(COLOUR))).isEqualTo("blue");
    }

    @Test
    void retentionStartsWhenLastWatchEnds() {
        watchBoth();
        now = now.plus(Duration.ofDays(31));
        lastKnown.end(COLOUR);
        now = now.plus(Duration.ofDays(29));
        respond(SHAPE, "square");
        startApplication();
        assertThat(text(lastKnown.begin(COLOUR))).isEqualTo("blue");
    }
}
