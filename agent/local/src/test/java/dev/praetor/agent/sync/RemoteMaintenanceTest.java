package dev.praetor.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.Registrar;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.model.catalog.MaintenanceOrder;
import dev.praetor.model.maintenance.MaintenanceChecks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The agent's handling of maintenance orders. */
class RemoteMaintenanceTest extends SyncFixture {

    private static final String CHECK = "_service_maintenance:web-1";

    private final Registrar registrar = newRegistrar();
    private final List<String> steps = new ArrayList<>();
    private final PendingReply<Boolean> claim = new PendingReply<>();

    @BeforeEach
    void start() {
        antiEntropy.start(
                List.of(), registrar::deregisterService, registrar::applyMaintenance, registrar::passedWithin);
        register("web");
        catalog.onOrderUpdate = update -> {
            steps.add(update.step());
            return claim;
        };
    }

    private void register(String name) {
        registrar
                .registerService(
                        ConfiguredDefinitions.service(Map.of("id", "web-1", "name", name)), "own", Origin.API, false)
                .whenDone(_ -> {});
    }

    private void order(String service) {
        catalog.writes.clear();
        catalog.orders.add(new MaintenanceOrder("1", "web-1", service, true, "disk", null));
        antiEntropy.onRemovalGossip();
    }

    private void writeAsLeader() {
        catalog.orders.clear();
        catalog.checks.put(
                CHECK, MaintenanceChecks.ofService("n", Objects.requireNonNull(catalog.services.get("web-1")), "disk"));
    }

    @Test
    void appliesAGrantedOrderWithoutWritingTheCatalog() {
        order("web");
        assertThat(local.snapshot().checks()).isEmpty();
        writeAsLeader();
        claim.succeed(true);

        assertThat(local.snapshot().checks()).containsOnlyKeys(CHECK);
        assertThat(steps).containsExactly("claim", "saved");
        assertThat(catalog.writes).isEmpty();
    }

    @Test
    void ignoresAnOrderThatHasEnded() {
        order("web");
        claim.succeed(false);
        assertThat(local.snapshot().checks()).isEmpty();
        assertThat(steps).containsExactly("claim");
    }

    @Test
    void revertsTheCatalogIfTheGrantIsLost() {
        order("web");
        writeAsLeader();
        claim.fail(new IOException("connection reset"));
        assertThat(local.snapshot().checks()).isEmpty();
        assertThat(catalog.checks).isEmpty();
    }

    @Test
    void declinesAnOrderThatWasAuthorizedForAnotherService() {
        order("db");
        claim.succeed(true);
        assertThat(local.snapshot().checks()).isEmpty();
        assertThat(steps).containsExactly("decline");
    }

    @Test
    void sparesAServiceThatTakesTheIdDuringTheClaim() {
        order("web");
        writeAsLeader();
        register("db");
        claim.succeed(true);
        assertThat(steps).containsExactly("claim", "decline");
        assertThat(local.snapshot().checks()).isEmpty();
        assertThat(catalog.checks).isEmpty();
    }
}
