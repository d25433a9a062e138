package dev.praetor.agent.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.watch.WatchProgress.Step;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests when a watch invokes its handler, following the {@code watch} package of Consul's API module. */
class WatchProgressTest {

    private static WatchProgress progress(Map<String, Object> parameters) throws WatchException {
        return new WatchProgress(WatchPlan.parse(parameters).request());
    }

    private static WatchResponse response(int status, String index, String body) {
        return new WatchResponse(status, index, "", body.getBytes(StandardCharsets.UTF_8));
    }

    private static String notified(Step step) {
        return step instanceof Step.Notify notification
                ? notification.index() + " " + new String(notification.result(), StandardCharsets.UTF_8)
                : step.toString();
    }

    @Test
    void deliversTheFirstResultAndThenOnlyChanges() throws WatchException {
        WatchProgress progress = progress(Map.of("type", "services"));

        assertThat(progress.last()).isEmpty();
        assertThat(notified(progress.responded(response(200, "5", "{\"consul\":[]}"))))
                .isEqualTo("5 {\"consul\":[]}");
        assertThat(progress.last()).isEqualTo("5");
        assertThat(progress.responded(response(200, "5", "{\"consul\":[]}"))).isInstanceOf(Step.Repeat.class);
        assertThat(progress.responded(response(200, "6", "{\"consul\":[]}"))).isInstanceOf(Step.Repeat.class);
        assertThat(progress.last()).isEqualTo("6");
        assertThat(notified(progress.responded(response(200, "7", "{\"consul\":[],\"web\":[\"a\"]}"))))
                .isEqualTo("7 {\"consul\":[],\"web\":[\"a\"]}");
    }

    @Test
    void deliversWhatAChangeOfPermissionsRevealsOrHides() throws WatchException {
        WatchProgress progress = progress(Map.of("type", "services"));
        progress.responded(response(200, "5", "{}"));

        assertThat(notified(progress.responded(response(200, "5", "{\"web\":[]}"))))
                .isEqualTo("5 {\"web\":[]}");
        assertThat(notified(progress.responded(response(200, "5", "{}")))).isEqualTo("5 {}");
    }

    @Test
    void deliversNoEventWhenAWaitExpires() throws WatchException {
        WatchProgress progress = progress(Map.of("type", "event"));
        WatchResponse events = response(200, "255", "[{\"ID\":\"00000000-0000-0000-0000-0000000000ff\"}]");

        assertThat(progress.responded(events)).isInstanceOf(Step.Notify.class);
        assertThat(progress.responded(events)).isInstanceOf(Step.Repeat.class);
    }

    @Test
    void aMissingKeyIsNull() throws WatchException {
        WatchProgress progress = progress(Map.of("type", "key", "key", "a"));

        assertThat(notified(progress.responded(response(404, "3", "")))).isEqualTo("3 null");
        assertThat(notified(progress.responded(response(
                        200,
                        "4",
                        "[{\"LockIndex\":0,\"Key\":\"a\",\"Flags\":18446744073709551615,\"Value\":null,\"CreateIndex\":4,"
                                + "\"ModifyIndex\":4}]"))))
                .isEqualTo("4 {\"Key\":\"a\",\"CreateIndex\":4,\"ModifyIndex\":4,\"LockIndex\":0,"
                        + "\"Flags\":18446744073709551615,\"Value\":null,\"Session\":\"\"}");
    }

    @Test
    void backsOffAndResetsTheIndexAfterFailures() throws WatchException {
        WatchProgress progress = progress(Map.of("type", "nodes"));
        progress.responded(response(200, "5", "[]"));

        List<Duration> pauses = new ArrayList<>();
        IntStream.range(0, 8).forEach(failure -> pauses.add(((Step.Retry) progress.failed("x")).delay()));

        assertThat(pauses)
                .containsExactly(
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(20),
                        Duration.ofSeconds(45),
                        Duration.ofSeconds(80),
                        Duration.ofSeconds(125),
                        Duration.ofMinutes(3),
                        Duration.ofMinutes(3),
                        Duration.ofMinutes(3));
        assertThat(progress.last()).isEmpty();
    }

    @Test
    void treatsAnApiErrorAsAFailure() throws WatchException {
        WatchProgress progress = progress(Map.of("type", "nodes", "datacenter", "dc9"));

        assertThat(progress.responded(response(500, "", "No path to datacenter")))
                .isEqualTo(
                        new Step.Retry("Unexpected response code: 500 (No path to datacenter)", Duration.ofSeconds(5)));
    }

    @Test
    void deliversOnlyNewEvents() throws WatchException {
        WatchProgress progress = progress(Map.of("type", "event"));
        String first = "11111111-2222-3333-4444-555555555555";
        String second = "00000000-0000-0000-0000-0000000000ff";
        // An event list's index is derived from the last event's UUID.
        String index = Long.toUnsignedString(0x1111111122223333L ^ 0x4444555555555555L);
        progress.responded(response(200, index, "[{\"ID\":\"" + first + "\",\"Name\":\"a\",\"Payload\":null}]"));

        Step step = progress.responded(response(
                200,
                "255",
                "[{\"ID\":\"" + first + "\",\"Name\":\"a\",\"Payload\":null},{\"ID\":\"" + second
                        + "\",\"Name\":\"b\",\"Payload\":\"eA==\",\"LTime\":3,\"Version\":1}]"));

        assertThat(notified(step))
                .isEqualTo("255 [{\"ID\":\"" + second + "\",\"Name\":\"b\",\"Payload\":\"eA==\",\"NodeFilter\":\"\","
                        + "\"ServiceFilter\":\"\",\"TagFilter\":\"\",\"Version\":1,\"LTime\":3}]");
    }

    @Test
    void encodesInstancesLikeTheGoClient() throws WatchException {
        WatchProgress progress = progress(Map.of("type", "service", "service", "web"));

        Step step = progress.responded(response(200, "9", """
            [{"Node":{"ID":"","Node":"n","Address":"1.2.3.4","Datacenter":"dc1","TaggedAddresses":null,"Meta":null,
            "CreateIndex":1,"ModifyIndex":2},"Service":{"ID":"web","Service":"web","Tags":null,"Address":"",
            "Meta":null,"Port":80,"Weights":{"Passing":1,"Warning":1},"EnableTagOverride":false,"Proxy":{"Mode":"",
            "MeshGateway":{},"Expose":{},"Config":{"b":1,"a":12345678901}},"Connect":{},"PeerName":"",
            "CreateIndex":3,"ModifyIndex":4},
            "Checks":[{"Node":"n","CheckID":"c","Name":"c","Status":"passing","Notes":"","Output":"","ServiceID":"",
            "ServiceName":"","ServiceTags":[],"Type":"","Interval":"","Timeout":"","ExposedPort":0,"Definition":{},
            "CreateIndex":5,"ModifyIndex":6}]}]
            """));

        assertThat(notified(step))
                .isEqualTo("9 [{\"Node\":{\"ID\":\"\",\"Node\":\"n\",\"Address\":\"1.2.3.4\",\"Datacenter\":\"dc1\","
                        + "\"TaggedAddresses\":null,\"Meta\":null,\"CreateIndex\":1,\"ModifyIndex\":2},"
                        + "\"Service\":{\"ID\":\"web\",\"Service\":\"web\",\"Tags\":null,\"Meta\":null,\"Port\":80,"
                        + "\"Address\":\"\",\"Weights\":{\"Passing\":1,\"Warning\":1},\"EnableTagOverride\":false,"
                        + "\"CreateIndex\":3,\"ModifyIndex\":4,\"Proxy\":{\"Config\":{\"a\":12345678901,\"b\":1},"
                        + "\"MeshGateway\":{},\"Expose\":{}},\"Connect\":{}},"
                        + "\"Checks\":[{\"Node\":\"n\",\"CheckID\":\"c\",\"Name\":\"c\",\"Status\":\"passing\","
                        + "\"Notes\":\"\",\"Output\":\"\",\"ServiceID\":\"\",\"ServiceName\":\"\",\"ServiceTags\":[],"
                        + "\"Type\":\"\",\"ExposedPort\":0,\"Definition\":{\"Interval\":\"0s\",\"Timeout\":\"0s\","
                        + "\"DeregisterCriticalServiceAfter\":\"0s\",\"HTTP\":\"\",\"Header\":null,\"Method\":\"\","
                        + "\"Body\":\"\",\"TLSServerName\":\"\",\"TLSSkipVerify\":false,\"TCP\":\"\","
                        + "\"TCPUseTLS\":false,\"UDP\":\"\",\"GRPC\":\"\",\"OSService\":\"\",\"GRPCUseTLS\":false},"
                        + "\"CreateIndex\":5,\"ModifyIndex\":6}]}]");
    }
}
