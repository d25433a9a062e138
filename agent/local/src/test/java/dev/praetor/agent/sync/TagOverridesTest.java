package dev.praetor.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.Registrar;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** With {@code EnableTagOverride}, the most recent tag change wins. */
class TagOverridesTest {

    private final FakeCatalog catalog = new FakeCatalog();
    private final FakeStore store = new FakeStore();
    private Agent agent = new Agent(catalog, store);

    private static final class Agent extends SyncFixture {
        final Registrar registrar = newRegistrar();

        Agent(FakeCatalog catalog, FakeStore store) {
            super(catalog, store);
        }
    }

    private static ServiceDefinition web(int port, String... tags) {
        return ConfiguredDefinitions.service(
                Map.of("name", "web", "port", (long) port, "tags", List.of(tags), "enable_tag_override", true));
    }

    private void register(String... tags) {
        agent.registrar.registerService(web(1, tags), "", Origin.API, false).whenDone(outcome -> {});
    }

    private void reload(int port, String... tags) {
        agent.registrar.reconfigure(List.of(web(port, tags)), List.of()).whenDone(outcome -> {});
    }

    private void start() {
        agent.antiEntropy.start(
                store.load().sentTags(),
                agent.registrar::deregisterService,
                agent.registrar::applyMaintenance,
                agent.registrar::passedWithin);
    }

    /** Restarts the agent with the service in its configuration. */
    private void restart(String... tags) {
        agent.antiEntropy.close();
        agent = new Agent(catalog, store);
        agent.registrar.registerService(web(1, tags), "", Origin.CONFIG, false).whenDone(outcome -> {});
        start();
    }

    private void overrideInCatalog(String... tags) {
        catalog.services.computeIfPresent(
                "web",
                (id, existing) ->
                        NodeServiceBuilder.from(existing).tags(List.of(tags)).build());
    }

    private void runFullSync() {
        agent.timers.advance(Duration.ofMinutes(2));
    }

    private void assertTags(String... tags) {
        assertThat(catalog.services.get("web").tags()).containsExactly(tags);
        NodeService localService = agent.local.snapshot().services().get("web").service();
        assertThat(localService.tags()).containsExactly(tags);
    }

    @Test
    void theAgentsChangeReachesTheCatalogAndStays() {
        start();
        register("replica");
        register("master");
        assertTags("master");
        runFullSync();
        assertTags("master");
        register("replica");
        runFullSync();
        assertTags("replica");
    }

    @Test
    void aChangeInTheCatalogStaysUntilTheAgentMakesAnother() {
        start();
        register("replica");
        overrideInCatalog("drained");
        runFullSync();
        assertTags("drained");
        register("replica");
        runFullSync();
        assertTags("drained");
        register("master");
        runFullSync();
        assertTags("master");
    }

    @Test
    void localChangeOverridesAnUnseenCatalogChange() {
        start();
        register("replica");
        overrideInCatalog("drained");
        register("master");
        runFullSync();
        assertTags("master");
    }

    @Test
    void retriesAFailedWriteRegardlessOfCatalogTags() {
        start();
        register("replica");
        catalog.failure = "No cluster leader";
        register("master");
        catalog.failure = null;
        runFullSync();
        assertTags("master");
    }

    @Test
    void changingBackCountsAsAChangeWhenTheFirstMayHaveArrived() {
        start();
        register("replica");
        catalog.failure = "rpc error making call: EOF";
        register("master");
        register("replica");
        catalog.failure = null;
        overrideInCatalog("master");
        runFullSync();
        assertTags("replica");
    }

    @Test
    void syncingOtherFieldsKeepsCatalogTags() {
        start();
        reload(1, "replica");
        overrideInCatalog("drained");
        reload(2, "replica");
        assertTags("drained");
        assertThat(catalog.services.get("web").port()).isEqualTo(2);
        catalog.services.computeIfPresent(
                "web",
                (id, existing) -> NodeServiceBuilder.from(existing)
                        .port(3)
                        .meta(Map.of("k", "v"))
                        .tags(List.of("busy"))
                        .build());
        runFullSync();
        assertTags("busy");
        assertThat(catalog.services.get("web").port()).isEqualTo(2);
        assertThat(catalog.services.get("web").meta()).isNullOrEmpty();
    }

    @Test
    void reloadAppliesChangedTags() {
        start();
        reload(1, "replica");
        reload(1, "master");
        runFullSync();
        assertTags("master");
        overrideInCatalog("drained");
        runFullSync();
        reload(1, "master");
        runFullSync();
        assertTags("drained");
    }

    @Test
    void restartDistinguishesAChangedFileFromAChangedCatalog() {
        restart("replica");
        restart("master");
        assertTags("master");
        overrideInCatalog("drained");
        restart("master");
        assertTags("drained");
        restart("replica");
        assertTags("replica");
    }

    @Test
    void keepsCatalogTagsWhenNoneWereRecorded() {
        restart("replica");
        overrideInCatalog("drained");
        store.sentTags.clear();
        restart("replica");
        assertTags("drained");
    }

    @Test
    void discardsTagsOfRemovedServices() {
        start();
        register("replica");
        assertThat(store.sentTags).containsOnlyKeys("web");
        agent.registrar.deregisterService("web");
        runFullSync();
        assertThat(store.sentTags).isEmpty();
    }
}
