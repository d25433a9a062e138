package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A peering in which both sides keep changing an exported service, so that its stream is never idle. Each side calls the
 * other {@code other}. Thread-safe.
 */
final class BusyPeering {
    private static final String BUSY = Probes.BUSY + "-db";

    private final List<Machine> sides;
    private final AtomicInteger port = new AtomicInteger();

    /** Establishes the peering through an agent of each datacenter. */
    BusyPeering(Machine acceptor, Machine dialer, Probes probes) {
        sides = List.of(acceptor, dialer);
        eventually(() -> {
            String token = Machine.field(
                    acceptor.call("POST", "/v1/peering/token", "{\"PeerName\": \"other\"}"), "PeeringToken");
            dialer.call(
                    "POST", "/v1/peering/establish", "{\"PeerName\": \"other\", \"PeeringToken\": \"" + token + "\"}");
        });
        for (Machine side : sides) {
            side.put("/v1/config", """
                {"Kind": "exported-services", "Name": "default", "Services": [
                  {"Name": "db", "Consumers": [{"Peer": "other"}]}, {"Name": "%s", "Consumers": [{"Peer": "other"}]}]}
                """.formatted(BUSY));
            side.put("/v1/catalog/register", registration("db", 5432));
            probes.add(
                    "an exported change on " + side.name(),
                    () -> side.send("PUT", "/v1/catalog/register", registration(BUSY, port.incrementAndGet())));
        }
        awaitImports("before");
    }

    private static String registration(String service, int port) {
        return """
            {"Node": "%1$s-node", "Address": "127.0.0.9", "Service": {"Service": "%1$s", "Port": %2$d}}
            """.formatted(service, port);
    }

    /** Checks that both sides still have their imports, and import a change that is made from now on. */
    void verify(String stage) {
        for (Machine side : sides) {
            assertThat(side.get("/v1/health/service/db?peer=other")).as(stage).contains("db-node");
        }
        awaitImports(stage);
    }

    private void awaitImports(String stage) {
        int last = port.get();
        for (Machine side : sides) {
            eventually(() -> {
                String imported = side.get("/v1/health/service/" + BUSY + "?peer=other");
                assertThat(new ObjectMapper()
                                .readTree(imported)
                                .at("/0/Service/Port")
                                .asInt())
                        .as("the change that %s has imported at the stage %s", side.name(), stage)
                        .isGreaterThan(last);
                assertThat(side.get("/v1/health/service/db?peer=other")).contains("db-node");
                assertThat(side.get("/v1/peering/other")).as(stage).contains("ACTIVE");
            });
        }
    }
}
