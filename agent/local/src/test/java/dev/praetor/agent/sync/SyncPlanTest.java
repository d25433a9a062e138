package dev.praetor.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.local.CheckTypes;
import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.Origin;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.request.RaftIndex;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Covers semantics.md section 6. */
class SyncPlanTest {

    private static final NodeService WEB =
            new NodeServiceBuilder().id("web").service("web").port(80).build();
    private static final HealthCheck CHECK = new HealthCheckBuilder()
            .node("n")
            .checkId("c")
            .name("c")
            .status("passing")
            .output("fine")
            .serviceId("web")
            .serviceName("web")
            .build();

    private static LocalSnapshot local(List<NodeService> services, List<HealthCheck> checks) {
        LocalState state = new LocalState();
        services.forEach(service -> state.update(snapshot -> snapshot.with(new LocalService(service, "", Origin.API))));
        checks.forEach(check -> state.update(snapshot -> snapshot.with(local(check, ""))));
        return state.snapshot();
    }

    private static LocalCheck local(HealthCheck check, String token) {
        return new LocalCheck(check, CheckTypes.ttl("1h"), token, Origin.API, null);
    }

    private static RemoteView remote(List<NodeService> services, List<HealthCheck> checks) {
        return new RemoteView(true, services, checks);
    }

    private static SyncPlan plan(LocalSnapshot local, RemoteView remote) {
        return comparison(local, remote, id -> true);
    }

    private static SyncPlan comparison(LocalSnapshot local, RemoteView remote, Predicate<String> canDefer) {
        return SyncPlan.of(
                local,
                remote,
                SyncPlan.everything(local, remote),
                new SyncPlan.Rules(canDefer, service -> false, _ -> SyncPlan.Standing.FRESH));
    }

    private static List<SyncStep> steps(LocalSnapshot local, RemoteView remote) {
        return plan(local, remote).stages().stream().flatMap(List::stream).toList();
    }

    @Test
    void equalStatesNeedNoWrites() {
        assertThat(plan(local(List.of(), List.of()), remote(List.of(), List.of()))
                        .isEmpty())
                .isTrue();
        NodeService read = NodeServiceBuilder.from(WEB)
                .tags(List.of())
                .meta(Map.of())
                .taggedAddresses(Map.of("consul-virtual", new ServiceAddress("240.0.0.1", 80)))
                .raftIndex(new RaftIndex(3, 4))
                .build();
        HealthCheck readCheck = HealthCheckBuilder.from(CHECK)
                .serviceTags(List.of())
                .raftIndex(new RaftIndex(5, 6))
                .build();
        assertThat(steps(local(List.of(WEB), List.of(CHECK)), remote(List.of(read), List.of(readCheck))))
                .isEmpty();
    }

    @Test
    void aFailureOfAHeldCheckIsNotDeferred() {
        HealthCheck failed = HealthCheckBuilder.from(CHECK).status("critical").build();
        HealthCheck held =
                HealthCheckBuilder.from(failed).output("Flapping: held").build();
        assertThat(steps(local(List.of(WEB), List.of(failed)), remote(List.of(WEB), List.of(held))))
                .singleElement()
                .isInstanceOf(SyncStep.PushCheck.class);
    }

    @Test
    void theNodeComesFirstThenServicesWithTheirChecks() {
        LocalSnapshot local = local(
                List.of(WEB),
                List.of(
                        CHECK,
                        HealthCheckBuilder.from(CHECK)
                                .checkId("n")
                                .serviceId("")
                                .build()));
        SyncPlan plan = plan(local, new RemoteView(false, null, null));
        assertThat(plan.stages())
                .containsExactly(
                        List.of(new SyncStep.PushNode()),
                        List.of(new SyncStep.PushService(
                                local.services().get("web"),
                                List.of(local.checks().get("c")))),
                        List.of(new SyncStep.PushCheck(local.checks().get("n"))));
    }

    @Test
    void aCriticalNodeCheckComesBeforeTheServices() {
        HealthCheck failing =
                HealthCheckBuilder.from(CHECK).serviceId("").status("critical").build();
        LocalSnapshot local = local(List.of(WEB), List.of(failing));
        assertThat(plan(local, remote(List.of(), List.of())).stages())
                .containsExactly(
                        List.of(new SyncStep.PushCheck(local.checks().get("c"))),
                        List.of(new SyncStep.PushService(local.services().get("web"), List.of())));
    }

    @Test
    void pushesACheckWithItsOwnTokenSeparately() {
        LocalState state = new LocalState();
        state.update(snapshot ->
                snapshot.with(new LocalService(WEB, "one", Origin.API)).with(local(CHECK, "other")));
        assertThat(steps(state.snapshot(), remote(List.of(), List.of())))
                .containsExactly(
                        new SyncStep.PushService(state.snapshot().services().get("web"), List.of()),
                        new SyncStep.PushCheck(state.snapshot().checks().get("c")));
    }

    @Test
    void removesUnknownEntriesExceptThoseOwnedByServers() {
        NodeService consul = new NodeServiceBuilder()
                .id("consul")
                .service("consul")
                .meta(Map.of("raft_version", "3"))
                .build();
        HealthCheck gossip = new HealthCheckBuilder().checkId("serfHealth").build();
        HealthCheck orphan = new HealthCheckBuilder().checkId("orphan").build();
        assertThat(steps(local(List.of(), List.of()), remote(List.of(consul, WEB), List.of(gossip, CHECK, orphan))))
                .containsExactly(new SyncStep.DropService("web"), new SyncStep.DropCheck("orphan"));
    }

    @Test
    void removesAUsersServiceWithTheServersId() {
        NodeService consul =
                new NodeServiceBuilder().id("consul").service("consul").build();
        HealthCheck check = HealthCheckBuilder.from(CHECK).serviceId("consul").build();
        assertThat(steps(local(List.of(), List.of()), remote(List.of(consul), List.of(check))))
                .containsExactly(new SyncStep.DropService("consul"));
    }

    @Test
    void removesOnlyTheCheckWhenItsServiceRemains() {
        assertThat(steps(local(List.of(WEB), List.of()), remote(List.of(WEB), List.of(CHECK))))
                .containsExactly(new SyncStep.DropCheck("c"));
    }

    @Test
    void eachFieldThatDiffersIsPushed() {
        List<NodeService> others = List.of(
                NodeServiceBuilder.from(WEB).port(81).build(),
                NodeServiceBuilder.from(WEB).address("1.2.3.4").build(),
                NodeServiceBuilder.from(WEB).tags(List.of("t")).build(),
                NodeServiceBuilder.from(WEB).meta(Map.of("k", "v")).build(),
                NodeServiceBuilder.from(WEB).service("other").build(),
                NodeServiceBuilder.from(WEB).kind("k").build(),
                NodeServiceBuilder.from(WEB).socketPath("/s").build(),
                NodeServiceBuilder.from(WEB).enableTagOverride(true).build(),
                NodeServiceBuilder.from(WEB)
                        .taggedAddresses(Map.of("lan", new ServiceAddress("1.2.3.4", 1)))
                        .build());
        for (NodeService other : others) {
            assertThat(steps(local(List.of(other), List.of()), remote(List.of(WEB), List.of())))
                    .as(other.toString())
                    .hasSize(1);
        }
        List<HealthCheck> otherChecks = List.of(
                HealthCheckBuilder.from(CHECK).status("critical").build(),
                HealthCheckBuilder.from(CHECK).name("other").build(),
                HealthCheckBuilder.from(CHECK).notes("n").build(),
                HealthCheckBuilder.from(CHECK).type("tcp").build(),
                HealthCheckBuilder.from(CHECK).interval("1s").build());
        for (HealthCheck other : otherChecks) {
            assertThat(steps(local(List.of(WEB), List.of(other)), remote(List.of(WEB), List.of(CHECK))))
                    .as(other.toString())
                    .hasSize(1);
        }
    }

    @Test
    void outputOnlyChangesCanBeDeferred() {
        LocalSnapshot local = local(
                List.of(WEB),
                List.of(HealthCheckBuilder.from(CHECK).output("new").build()));
        RemoteView remote = remote(List.of(WEB), List.of(CHECK));
        assertThat(plan(local, remote).deferred()).containsExactly("c");
        assertThat(plan(local, remote).isEmpty()).isTrue();
        SyncPlan due = comparison(local, remote, id -> false);
        assertThat(due.deferred()).isEmpty();
        assertThat(due.isEmpty()).isFalse();
    }

    @Test
    void ignoresDenormalizedServiceNameAndTags() {
        NodeService tagged = NodeServiceBuilder.from(WEB).tags(List.of("now")).build();
        HealthCheck old =
                HealthCheckBuilder.from(CHECK).serviceTags(List.of("then")).build();
        HealthCheck copied =
                HealthCheckBuilder.from(CHECK).serviceTags(List.of("now")).build();
        assertThat(steps(local(List.of(tagged), List.of(old)), remote(List.of(tagged), List.of(copied))))
                .isEmpty();
    }

    @Test
    void checksInheritUpdatedServiceTags() {
        LocalSnapshot local = local(
                List.of(NodeServiceBuilder.from(WEB).tags(List.of("new")).build()),
                List.of(HealthCheckBuilder.from(CHECK)
                        .serviceTags(List.of("new"))
                        .build()));
        assertThat(steps(local, remote(List.of(WEB), List.of(CHECK))))
                .containsExactly(new SyncStep.PushService(
                        local.services().get("web"), List.of(local.checks().get("c"))));
    }

    @Test
    void comparesOnlyChangedEntries() {
        NodeService other =
                new NodeServiceBuilder().id("other").service("other").build();
        LocalSnapshot local = local(List.of(WEB, other), List.of(CHECK));
        SyncPlan plan = SyncPlan.of(
                local,
                remote(List.of(), List.of()),
                new LocalChange(Set.of("other"), Set.of()),
                new SyncPlan.Rules(id -> true, service -> false, _ -> SyncPlan.Standing.FRESH));
        assertThat(plan.affected()).isEqualTo(new LocalChange(Set.of("other"), Set.of()));
    }

    @Test
    void jitterScalesWithClusterSize() {
        assertThat(SyncPace.scale(1)).isEqualTo(1);
        assertThat(SyncPace.scale(128)).isEqualTo(1);
        assertThat(SyncPace.scale(129)).isEqualTo(2);
        assertThat(SyncPace.scale(256)).isEqualTo(2);
        assertThat(SyncPace.scale(257)).isEqualTo(3);
        assertThat(SyncPace.scale(8192)).isEqualTo(7);
    }
}
