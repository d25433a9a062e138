package dev.praetor.agent.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.check.CheckDefinition;
import dev.praetor.model.catalog.HealthCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** semantics.md 5.10 and 5.11, and the transcripts agent-service-checks and agent-maintenance. */
class RegistrarTest {

    private final LocalState state = new LocalState();
    private final FakeRunners runners = new FakeRunners();
    private final List<StoreChange> written = new ArrayList<>();
    private int pushes;
    private final DefinitionStore store = new DefinitionStore() {
        @Override
        public Reply<Done> write(List<StoreChange> changes) {
            written.addAll(changes);
            return Reply.of(Done.DONE);
        }

        @Override
        public StoredDefinitions load() {
            throw new AssertionError("a registrar only writes");
        }
    };
    private final ManualClock clock = new ManualClock();
    private final Registrar registrar = new Registrar(
            new NodeIdentity("id", "n", "dc1", "127.0.0.1", Map.of(), Map.of(), null),
            state,
            runners,
            store,
            () -> {
                pushes++;
                return Reply.of(Done.DONE);
            },
            SidecarSettings.DEFAULTS,
            clock);

    private void register(String json) {
        register(json, false);
    }

    private void register(String json, boolean replace) {
        assertSucceeds(registrar.registerService(ServiceRulesTest.service(json), "", Origin.API, replace));
    }

    private static void assertSucceeds(Reply<Done> reply) {
        List<Outcome<Done>> outcomes = new ArrayList<>();
        reply.whenDone(outcomes::add);
        assertThat(outcomes).containsExactly(new Outcome.Success<>(Done.DONE));
    }

    private void setStatus(String check, String status) {
        state.update(snapshot -> snapshot.with(snapshot.checks().get(check).with(status, "output", null)));
    }

    private String status(String check) {
        return state.snapshot().checks().get(check).check().status();
    }

    @Test
    void anExistingCheckKeepsItsStatusAndOutput() {
        register("{\"Name\":\"one\",\"Check\":{\"TTL\":\"1h\"}}");
        assertThat(status("service:one")).isEqualTo("critical");
        setStatus("service:one", "passing");
        register("{\"Name\":\"one\",\"Check\":{\"TTL\":\"2h\",\"Status\":\"warning\"},\"Tags\":[\"again\"]}");
        assertThat(state.snapshot().check("service:one").check())
                .extracting(HealthCheck::status, HealthCheck::output, HealthCheck::serviceTags)
                .containsExactly("passing", "output", List.of("again"));
        assertThat(pushes).isEqualTo(2);
    }

    @Test
    void registeringAFailedCheckAgainKeepsItsResultAndRestartsItsDeregistrationTimeout() {
        CheckDefinition check = CheckTypes.definition("\"TTL\":\"1h\",\"Status\":\"passing\"");
        assertSucceeds(registrar.registerCheck(check, "", Origin.API));
        assertThat(status("x")).isEqualTo("passing");
        state.update(snapshot -> snapshot.with(snapshot.check("x").with("critical", "down", 7L)));
        assertSucceeds(registrar.registerCheck(check, "", Origin.API));
        assertThat(state.snapshot().check("x"))
                .extracting(
                        each -> each.check().status(), each -> each.check().output(), LocalCheck::criticalSinceNanos)
                .containsExactly("critical", "down", null);
    }

    @Test
    void aCheckOfAnotherKindStartsWithTheGivenStatus() {
        register("{\"Name\":\"one\",\"Check\":{\"TCP\":\"127.0.0.1:1\",\"Interval\":\"1h\"}}");
        setStatus("service:one", "critical");
        register("{\"Name\":\"one\",\"Check\":{\"TTL\":\"1h\",\"Status\":\"passing\"}}");
        assertThat(status("service:one")).isEqualTo("passing");
    }

    @Test
    void aServiceCheckWithTheMaintenanceIdDoesNotBlockNodeMaintenance() {
        register(
                "{\"Name\":\"web\",\"Check\":{\"CheckID\":\"_node_maintenance\",\"TTL\":\"1h\",\"Status\":\"passing\"}}");
        assertSucceeds(registrar.nodeMaintenance(true, "new disk", ""));
        assertThat(state.snapshot().check("_node_maintenance").check())
                .extracting(HealthCheck::status, HealthCheck::serviceId)
                .containsExactly("critical", "");
        assertThat(runners.calls).endsWith("stop _node_maintenance");
    }

    @Test
    void keepsUnlistedChecksUnlessReplacing() {
        register("{\"Name\":\"two\",\"Checks\":[{\"TTL\":\"1h\"},{\"TTL\":\"1h\",\"CheckID\":\"mine\"}]}");
        register("{\"Name\":\"two\",\"Checks\":[{\"TTL\":\"1h\",\"CheckID\":\"mine\"}]}");
        assertThat(state.snapshot().checks()).containsOnlyKeys("service:two:1", "mine");
        runners.calls.clear();
        register("{\"Name\":\"two\",\"Checks\":[{\"TTL\":\"1h\",\"CheckID\":\"mine\"}]}", true);
        assertThat(state.snapshot().checks()).containsOnlyKeys("mine");
        assertThat(runners.calls).containsExactly("stop service:two:1", "start mine");
        register("{\"Name\":\"two\"}", true);
        assertThat(state.snapshot().checks()).isEmpty();
    }

    @Test
    void rejectsTheWholeServiceIfACheckCannotRun() {
        runners.rejection = "Scripts are disabled";
        assertThatThrownBy(() -> register("{\"Name\":\"bad\",\"Check\":{\"Args\":[\"a\"],\"Interval\":\"1s\"}}"))
                .isInstanceOf(DefinitionRejectedException.class);
        assertThat(state.snapshot().services()).isEmpty();
    }

    @Test
    void checksNeedTheirService() {
        CheckDefinition check = CheckTypes.definition("\"TTL\":\"1h\",\"ServiceID\":\"web\"");
        assertThatThrownBy(() -> registrar.registerCheck(check, "", Origin.API))
                .hasMessage("ServiceID \"web\" does not exist");
        register("{\"Name\":\"web\",\"Tags\":[\"t\"]}");
        assertSucceeds(registrar.registerCheck(check, "", Origin.API));
        assertThat(state.snapshot().checks().get("x").check().serviceName()).isEqualTo("web");
        assertThat(state.snapshot().checks().get("x").check().serviceTags()).containsExactly("t");
    }

    @Test
    void removesAServiceWithItsChecksAndForgetsThem() {
        register("{\"Name\":\"web\",\"Check\":{\"TTL\":\"1h\"}}");
        written.clear();
        assertSucceeds(registrar.deregisterService("web"));
        assertThat(state.snapshot().services()).isEmpty();
        assertThat(state.snapshot().checks()).isEmpty();
        assertThat(written)
                .containsExactly(new StoreChange.DropService("web"), new StoreChange.DropCheck("service:web"));
        assertThat(registrar.deregisterService("web")).isNull();
        assertThat(registrar.deregisterCheck("service:web")).isNull();
    }

    @Test
    void keepsTheFirstMaintenanceReason() {
        assertSucceeds(registrar.nodeMaintenance(true, "new disk", ""));
        assertSucceeds(registrar.nodeMaintenance(true, "again", ""));
        assertThat(state.snapshot().checks().get("_node_maintenance").check().notes())
                .isEqualTo("new disk");
        assertSucceeds(registrar.nodeMaintenance(false, "", ""));
        assertSucceeds(registrar.nodeMaintenance(false, "", ""));
        assertThat(state.snapshot().checks()).isEmpty();
        assertSucceeds(registrar.nodeMaintenance(true, "", ""));
        assertThat(state.snapshot().checks().get("_node_maintenance").check().notes())
                .isEqualTo("Maintenance mode is enabled for this node, but no reason was provided."
                        + " This is a default message.");
        assertThat(registrar.serviceMaintenance("nosuch", true, "", "")).isNull();
    }

    @Test
    void persistsOnlyApiRegistrations() {
        register("{\"Name\":\"api\"}");
        assertSucceeds(
                registrar.registerService(ServiceRulesTest.service("{\"Name\":\"file\"}"), "", Origin.CONFIG, false));
        assertThat(written).hasSize(2);
        assertThat(written.get(0)).isInstanceOf(StoreChange.PutService.class);
        assertThat(written.get(1)).isEqualTo(new StoreChange.DropService("file"));
    }

    @Test
    void serverSideRemovalDeregistersEarlierRegistrations() {
        register("{\"Name\":\"web\",\"Check\":{\"TTL\":\"1h\"}}");
        clock.advance(Duration.ofSeconds(1));
        long removed = clock.nanoTime();
        written.clear();
        assertSucceeds(registrar.deregisterService("web", removed));
        assertThat(state.snapshot().services()).isEmpty();
        assertThat(state.snapshot().checks()).isEmpty();
        assertThat(written)
                .containsExactly(new StoreChange.DropService("web"), new StoreChange.DropCheck("service:web"));

        clock.advance(Duration.ofNanos(1));
        register("{\"Name\":\"web\"}");
        assertSucceeds(registrar.deregisterService("web", removed));
        assertThat(state.snapshot().services()).containsOnlyKeys("web");
    }

    @Test
    void registrationTimeSurvivesARestart() {
        LocalService persisted =
                new LocalService(Conversions.service(ServiceRulesTest.service("{\"Name\":\"kept\"}")), "", Origin.API);
        long anHourAgo = clock.wallMillis() - Duration.ofHours(1).toMillis();
        registrar.start(
                new StoredDefinitions(
                        List.of(persisted),
                        List.of(),
                        List.of(),
                        List.of(),
                        Map.of("kept", anHourAgo),
                        AssignedPorts.NONE,
                        Set.of(),
                        List.of()),
                List.of(),
                List.of(),
                List.of(),
                0);
        assertSucceeds(registrar.deregisterService(
                "kept", clock.nanoTime() - Duration.ofHours(2).toNanos()));
        assertThat(state.snapshot().services()).containsOnlyKeys("kept");
        assertSucceeds(registrar.deregisterService(
                "kept", clock.nanoTime() - Duration.ofMinutes(30).toNanos()));
        assertThat(state.snapshot().services()).isEmpty();
    }

    /** The servers reject a service together with a check of another node. */
    @Test
    void restoredCheckBelongsToTheRenamedNode() {
        CheckDefinition definition = CheckTypes.definition("\"TTL\":\"1h\"");
        LocalCheck persisted = new LocalCheck(
                Conversions.check("former-name", definition, null, Origin.API),
                definition.type(),
                "",
                Origin.API,
                null);

        registrar.start(
                new StoredDefinitions(List.of(), List.of(persisted), List.of(), List.of()),
                List.of(),
                List.of(),
                List.of(),
                0);

        assertThat(state.snapshot().checks().values())
                .extracting(each -> each.check().node())
                .containsExactly("n");
    }

    @Test
    void configuredTtlChecksResumeFromTheirLastUpdate() {
        List<CheckState> states = Stream.of("service:job", "x", "probe", "removed")
                .map(id -> new CheckState(id, "said", "warning", 1_001))
                .toList();
        registrar.start(
                new StoredDefinitions(List.of(), List.of(), states, List.of()),
                List.of(ServiceRulesTest.service(
                        "{\"Name\":\"job\",\"Check\":{\"TTL\":\"1h\",\"Status\":\"passing\"}}")),
                List.of(
                        CheckTypes.definition("\"TTL\":\"1h\""),
                        CheckTypes.definition("\"ID\":\"probe\",\"TCP\":\"127.0.0.1:1\",\"Interval\":\"1h\"")),
                List.of(),
                1_000);
        assertThat(List.of(status("service:job"), status("x"), status("probe")))
                .containsExactly("warning", "warning", "critical");
        assertThat(runners.calls).containsExactly("start probe", "resume service:job", "resume x");
        assertThat(written).containsExactly(new StoreChange.DropCheck("removed"));

        written.clear();
        assertSucceeds(registrar.reconfigure(List.of(), List.of(CheckTypes.definition("\"TTL\":\"2h\""))));
        assertThat(written)
                .contains(new StoreChange.DropCheck("service:job"))
                .doesNotContain(new StoreChange.DropCheck("x"));
    }

    @Test
    void configurationOverridesRestoredDefinitions() {
        LocalService persisted =
                new LocalService(Conversions.service(ServiceRulesTest.service("{\"Name\":\"kept\"}")), "", Origin.API);
        LocalService shadowed = new LocalService(
                Conversions.service(ServiceRulesTest.service("{\"Name\":\"both\",\"Port\":1}")), "", Origin.API);
        LocalCheck valid = CheckTypes.local("\"TTL\":\"1h\",\"ID\":\"valid\"").with("passing", "old", null);
        LocalCheck expired =
                CheckTypes.local("\"TTL\":\"1h\",\"ID\":\"expired\"").with("passing", "old", null);

        registrar.start(
                new StoredDefinitions(
                        List.of(persisted, shadowed),
                        List.of(valid, expired),
                        List.of(
                                new CheckState("valid", "fine", "warning", 1_001),
                                new CheckState("expired", "gone", "passing", 1_000)),
                        List.of()),
                List.of(ServiceRulesTest.service("{\"Name\":\"both\",\"Port\":2}")),
                List.of(),
                List.of(),
                1_000);
        assertThat(state.snapshot().services()).containsOnlyKeys("both", "kept");
        assertThat(state.snapshot().services().get("both").service().port()).isEqualTo(2);
        assertThat(status("valid")).isEqualTo("warning");
        assertThat(state.snapshot().checks().get("valid").check().output()).isEqualTo("fine");
        assertThat(status("expired")).isEqualTo("critical");
        assertThat(runners.calls).containsExactly("start expired", "resume valid");
        assertThat(written).contains(new StoreChange.DropService("both"));
    }
}
