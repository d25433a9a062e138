package dev.praetor.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.Registrar;
import dev.praetor.gossip.UserEvent;
import dev.praetor.model.removal.PendingRemoval;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The agent's handling of services removed through the servers. */
class RemovedServicesTest extends SyncFixture {

    private final Registrar registrar = newRegistrar();
    private final RemovalListener listener =
            new RemovalListener("n", antiEntropy::onRemovalGossip, antiEntropy::onRestore);

    private void start() {
        antiEntropy.start(
                List.of(), registrar::deregisterService, registrar::applyMaintenance, registrar::passedWithin);
    }

    private void register() {
        registrar
                .registerService(ConfiguredDefinitions.service(Map.of("name", "web")), "", Origin.API, false)
                .whenDone(outcome -> {});
    }

    /** Removes the service without notifying its agent. */
    private void remove(Duration ago) {
        catalog.services.remove("web");
        catalog.removals.add(new PendingRemoval("web", ago, 7));
        catalog.writes.clear();
    }

    private void gossipRemoval(String node) {
        listener.event(new UserEvent("praetor:removal", node.getBytes(StandardCharsets.UTF_8), 1, false));
    }

    @Test
    void deregistersTheServiceWhenNotified() {
        start();
        register();
        timers.advance(Duration.ofSeconds(1));
        remove(Duration.ZERO);
        gossipRemoval("other");
        assertThat(local.snapshot().services()).containsOnlyKeys("web");
        gossipRemoval("N");
        assertThat(local.snapshot().services()).isEmpty();
        assertThat(catalog.writes).isEmpty();
        assertThat(catalog.removals).isEmpty();
    }

    @Test
    void detectsAnUnannouncedRemovalInTheNextFullSync() {
        start();
        register();
        timers.advance(Duration.ofSeconds(1));
        remove(Duration.ZERO);
        timers.advance(Duration.ofMinutes(2));
        assertThat(local.snapshot().services()).isEmpty();
        assertThat(catalog.writes).as("never pushed again").isEmpty();
        assertThat(catalog.removals).isEmpty();
    }

    @Test
    void keepsAndSyncsALaterRegistration() {
        start();
        register();
        timers.advance(Duration.ofSeconds(5));
        remove(Duration.ZERO);
        timers.advance(Duration.ofSeconds(1));
        register();
        assertThat(catalog.services).as("the agent believes that it is there").isEmpty();
        catalog.removals.set(0, new PendingRemoval("web", Duration.ofSeconds(1).plusNanos(1), 7));
        gossipRemoval("n");
        assertThat(local.snapshot().services()).containsOnlyKeys("web");
        assertThat(catalog.services).containsOnlyKeys("web");
        assertThat(catalog.removals).isEmpty();
    }

    @Test
    void aSlowResponseDoesNotMakeAnOldRegistrationLookNew() {
        start();
        register();
        timers.advance(Duration.ofMillis(100));
        remove(Duration.ZERO);
        catalog.holding = true;
        gossipRemoval("n");
        timers.advance(Duration.ofSeconds(1));
        catalog.removals.set(0, new PendingRemoval("web", Duration.ofSeconds(1), 7));
        catalog.release();
        assertThat(local.snapshot().services()).isEmpty();
        assertThat(catalog.removals).isEmpty();
    }

    @Test
    void retriesAFailedAcknowledgment() {
        start();
        register();
        timers.advance(Duration.ofSeconds(1));
        remove(Duration.ZERO);
        catalog.failure = "No cluster leader";
        gossipRemoval("n");
        assertThat(local.snapshot().services()).containsOnlyKeys("web");
        catalog.failure = null;
        timers.advance(Duration.ofMinutes(2));
        assertThat(local.snapshot().services()).isEmpty();
        assertThat(catalog.removals).isEmpty();
    }
}
