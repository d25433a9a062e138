package dev.praetor.agent.http.handler.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.event.UserEvents;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.HttpSettings;
import dev.praetor.agent.http.InternalCalls;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.watch.AgentWatches;
import dev.praetor.agent.watch.ConfiguredWatch;
import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.model.event.UserEvent;
import dev.praetor.model.event.UserEventEncoding;
import dev.praetor.protocol.settings.QueryTimes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** http-api.md row 95; the ignored parameters were verified against Consul. */
class EventListingTest {

    private static final String FIRST = "00000000-0000-0001-0000-000000000004";
    private static final String SECOND = "00000000-0000-0001-0000-000000000003";

    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private final UserEvents events = new UserEvents("golden", new LocalState(), timers, Runnable::run);
    private final AclGuard guard = new AclGuard(LocalPermissions.OFF, request -> "", "golden");
    private final InternalCalls calls = new InternalCalls(
            new Routes()
                    .get("/v1/event/list", "")
                    .handler(guard.withPermissions(new EventListing(events, QueryTimes.DEFAULT, guard))),
            new LiveSettings(HttpSettings.defaults()));
    private long time = 1;

    @AfterEach
    void close() {
        timers.close();
    }

    private void deliver(String id, String name) {
        UserEvent event = new UserEvent(id, name, Bytes.of("p"), "", "", "", 1, 0);
        events.deliver(++time, "consul:event:" + name, UserEventEncoding.encode(event));
    }

    /** Sends a request with alternating parameter names and values. */
    private List<Response> call(String... parameters) {
        List<InternalCalls.Parameter> query = new ArrayList<>();
        for (int position = 0; position < parameters.length; position += 2) {
            query.add(new InternalCalls.Parameter(parameters[position], parameters[position + 1]));
        }
        List<Response> responses = new ArrayList<>();
        Reply<Response> reply = calls.get("/v1/event/list", query, "");
        reply.whenDone(outcome -> responses.add(((Outcome.Success<Response>) outcome).value()));
        return responses;
    }

    private static String body(Response response) {
        return new String(response.body().bytes(), StandardCharsets.UTF_8);
    }

    private static String index(Response response) {
        return response.headers().getFirst().value();
    }

    @Test
    void returnsAnEmptyListWithIndexOne() {
        Response response = call().getFirst();

        assertThat(body(response)).isEqualTo("[]");
        assertThat(index(response)).isEqualTo("1");
    }

    @Test
    void listsTheNewestLast() {
        deliver(FIRST, "a");
        deliver(SECOND, "b");

        assertThat(body(call().getFirst()))
                .isEqualTo("[{\"ID\":\"" + FIRST + "\",\"Name\":\"a\",\"Payload\":\"cA==\",\"NodeFilter\":\"\","
                        + "\"ServiceFilter\":\"\",\"TagFilter\":\"\",\"Version\":1,\"LTime\":2},{\"ID\":\"" + SECOND
                        + "\",\"Name\":\"b\",\"Payload\":\"cA==\",\"NodeFilter\":\"\",\"ServiceFilter\":\"\","
                        + "\"TagFilter\":\"\",\"Version\":1,\"LTime\":3}]");
        assertThat(index(call("name", "a").getFirst())).isEqualTo("5");
        assertThat(body(call("name", "A").getFirst())).isEqualTo("[]");
    }

    @Test
    void waitsForAnotherIndexEvenALowerOne() {
        deliver(FIRST, "a");
        List<Response> waiting = call("index", "5");
        assertThat(waiting).isEmpty();

        deliver(SECOND, "a");

        assertThat(index(waiting.getFirst())).isEqualTo("2");
    }

    @Test
    void ignoresParametersThatOtherReadsReject() {
        assertThat(call("stale", "", "consistent", "", "max_stale", "x", "filter", "(", "ns", "n")
                        .getFirst()
                        .status())
                .isEqualTo(200);
    }

    @Test
    void rejectsInvalidWaitTimesAndIndexes() {
        assertThat(body(call("wait", "x", "index", "y").getFirst())).isEqualTo("Invalid wait time");
        assertThat(body(call("index", "-1").getFirst())).isEqualTo("Invalid index");
    }

    @Test
    void aConfiguredWatchReceivesEachMatchingEvent(@TempDir Path directory) throws Exception {
        Path seen = directory.resolve("seen");
        try (AgentWatches watches = new AgentWatches(calls, () -> "", timers)) {
            watches.replace(List.of(ConfiguredWatch.parse(
                    Map.of(
                            "type",
                            "event",
                            "name",
                            "a",
                            "args",
                            List.of("/bin/sh", "-c", "(echo index $CONSUL_INDEX; cat) >> '" + seen + "'")),
                    warning -> {})));
            await().untilAsserted(() -> assertThat(seen).hasContent("index 1\n[]\n"));

            deliver(SECOND, "b");
            deliver(FIRST, "a");

            await().untilAsserted(() -> assertThat(seen).content().contains("index 5\n[{\"ID\":\"" + FIRST));
            assertThat(seen).content().doesNotContain(SECOND);
        }
    }
}
