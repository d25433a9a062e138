package dev.praetor.server.endpoint.maintenance;

import static dev.praetor.model.maintenance.MaintenanceUpdate.CLAIM;
import static dev.praetor.model.maintenance.MaintenanceUpdate.DECLINE;
import static dev.praetor.model.maintenance.MaintenanceUpdate.SAVED;
import static dev.praetor.model.maintenance.MaintenanceUpdate.UNSAVED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.MaintenanceOrder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.maintenance.MaintenanceReply;
import dev.praetor.model.maintenance.MaintenanceRequest;
import dev.praetor.model.maintenance.MaintenanceUpdate;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.server.TestServer.Call;
import dev.praetor.server.members.ServerTags;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader's side of remote maintenance. The tests take the steps of the agent on {@code web1}. */
class MaintenanceModuleTest {

    private static final String CHECK = "_service_maintenance:web-1";

    private final TestCluster cluster = new TestCluster(3);
    private final TestServer leader = cluster.start(0);
    private final TestServer follower = cluster.start(1);

    /** The third server stays down, as it may during an incident. */
    @BeforeEach
    void start() {
        leader.advance(TestCluster.ELECTION.multipliedBy(2));
        agent(PraetorTag::addTo);
        register("web1", "web");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void claimWritesTheCatalogAndConfirmationEndsTheRequest() {
        Call<MaintenanceReply> call = set("WEB1", "WEB-1", true, "disk");
        MaintenanceOrder order = order();
        assertThat(order).isEqualTo(new MaintenanceOrder(order.id(), "web-1", "web", true, "disk", null));
        assertThat(read().removals()).isNull();
        assertThat(step(order, SAVED)).isFalse();
        assertThat(reason("web1")).isNull();

        assertThat(step(order, CLAIM)).isTrue();
        assertThat(step(order, CLAIM)).isFalse();
        assertThat(reason("web1")).isEqualTo("disk");
        assertThat(call.isDone()).isFalse();

        step(order, SAVED);
        assertThat(call.value()).isEqualTo(MaintenanceReply.changed("agent", ""));
    }

    @Test
    void frozenAgentCannotClaimAnExpiredOrder() {
        Call<MaintenanceReply> call = drain();
        MaintenanceOrder order = order();
        leader.advance(MaintenanceOrders.CLAIM_TIMEOUT);

        assertThat(call.value().refusal()).contains("did not respond within 15s. Nothing was changed.");
        assertThat(cluster.gossip.events())
                .filteredOn("praetor:removal web1"::equals)
                .hasSizeGreaterThan(3);
        assertWithdrawn(order);
    }

    @Test
    void disconnectWithdrawsTheOrder() {
        Call<MaintenanceReply> call = drain();
        MaintenanceOrder order = order();
        call.cancel();
        assertWithdrawn(order);
    }

    @Test
    void agentWithoutTheInstanceDeclines() {
        Call<MaintenanceReply> call = drain();
        MaintenanceOrder order = order();
        step(order, DECLINE);
        assertThat(call.value().refusal()).contains("does not have the instance");
        assertWithdrawn(order);
    }

    @Test
    void orderDoesNotCoverAnotherServiceThatTakesTheId() {
        Call<MaintenanceReply> call = drain();
        register("web1", "db");
        assertWithdrawn(order());
        assertThat(call.error()).contains("removed or replaced");
    }

    @Test
    void anotherNodeCannotClaimTheOrder() {
        drain();
        MaintenanceUpdate claim = new MaintenanceUpdate("", "web2", order().id(), CLAIM, TestServer.NO_TOKEN);
        assertThat(leader.call(CatalogMethods.MAINTENANCE_UPDATE, claim)).isFalse();
        assertThat(step(order(), CLAIM)).isTrue();
    }

    @Test
    void outcomeIsUnknownWithoutAConfirmation() {
        Call<MaintenanceReply> call = drain();
        leader.advance(MaintenanceOrders.CLAIM_TIMEOUT.minusSeconds(1));
        step(order(), CLAIM);
        leader.advance(MaintenanceOrders.CONFIRM_TIMEOUT);
        assertThat(ErrorCode.parse(call.error())).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
    }

    @Test
    void doesNotReportSuccessForAChangeThatWasUndone() {
        Call<MaintenanceReply> first = drain();
        MaintenanceOrder enable = order();
        step(enable, CLAIM);
        set("web1", "web-1", false, "");
        step(order(), CLAIM);
        step(enable, SAVED);
        assertThat(first.error()).contains("changed again");
    }

    @Test
    void agentCanDeclineAfterItsClaim() {
        Call<MaintenanceReply> call = drain();
        MaintenanceOrder order = order();
        step(order, CLAIM);
        step(order, DECLINE);
        assertThat(call.value().refusal()).contains("did not apply the change");
    }

    @Test
    void formerLeaderTakesNoOrder() {
        MaintenanceOrders orders = new MaintenanceOrders(cluster.timers);
        orders.start(1);
        orders.stop();
        MaintenanceOrder order = new MaintenanceOrder("1", "", "", true, "", null);
        assertThatThrownBy(() -> orders.offer("web1", order, () -> {}, Reply::done))
                .isInstanceOf(NotLeaderException.class);
    }

    @Test
    void warnsIfTheAgentCouldNotSave() {
        Call<MaintenanceReply> call = drain();
        MaintenanceOrder order = order();
        step(order, CLAIM);
        step(order, UNSAVED);
        assertThat(call.value().note()).contains("a restart may undo it");
    }

    @Test
    void waitingRequestMovesToTheNextLeader() {
        cluster.start(2);
        Call<MaintenanceReply> call = drain();
        MaintenanceOrder old = order();
        cluster.consensus.isolate(List.of(TestCluster.id(0)));
        leader.advance(TestCluster.ELECTION.multipliedBy(3));
        cluster.consensus.heal();
        leader.advance(TestCluster.ELECTION.multipliedBy(2));

        assertThat(step(old, CLAIM)).isFalse();
        MaintenanceOrder order = order();
        step(order, CLAIM);
        step(order, SAVED);
        assertThat(call.value().by()).isEqualTo("agent");
    }

    @Test
    void explainsWhyAnAgentCannotTakeOrders() {

        agent(tags -> tags);
        assertThat(drain().value().refusal()).contains("runs Consul", "consul maint -enable -service=web-1");
        cluster.gossip.failed("web1");
        assertThat(drain().value().refusal()).contains("is down");
        cluster.gossip.removeSilently("web1");
        assertThat(drain().value().refusal()).contains("is down");
        assertThat(set(TestServer.NODE, "consul", true, "").value().refusal()).contains("the server itself");
        assertThat(set("web1", "web", true, "").value().missing()).isTrue();
        assertThat(read().maintenance()).isNull();
        assertThat(reason("web1")).isNull();
    }

    @Test
    void catalogKeepsTheModeOfAnExternalNode() {
        register("printer", "web");
        assertThat(set("printer", "web-1", true, "first").value().by()).isEqualTo("catalog");
        set("printer", "web-1", true, "second").value();
        assertThat(reason("printer")).isEqualTo("first");

        set("printer", "web-1", false, "").value();
        assertThat(reason("printer")).isNull();
        assertThat(CatalogReads.service(state(), "printer", "web-1")).isNotNull();
    }

    @Test
    void secondOfTwoDrainsInFlightSeesTheFirst() {
        register("printer", "web");
        register("scanner", "web");
        cluster.delay(0);
        Call<MaintenanceReply> first = drainKeeping("printer", "web-1", 2);
        Call<MaintenanceReply> second = drainKeeping("scanner", "", 2);
        cluster.resume(0);

        assertThat(first.value().by()).isEqualTo("catalog");
        assertThat(second.error()).contains("would leave 1 passing instance of \"web\", and the minimum is 2");
        assertThat(CatalogReads.checks(state(), "scanner")).isEmpty();
    }

    @Test
    void minimumIsCheckedWhenTheAgentClaims() {
        register("printer", "web");
        Call<MaintenanceReply> call = drainKeeping("web1", "web-1", 1);
        MaintenanceOrder order = order();
        drainKeeping("printer", "web-1", 1).value();

        assertWithdrawn(order);
        assertThat(ErrorCode.parse(call.error())).isEqualTo(ErrorCode.CONFLICT);
    }

    @Test
    void nextLeaderEnforcesTheMinimumOfAWaitingRequest() {
        cluster.start(2);
        register("printer", "web");
        Call<MaintenanceReply> call = drainKeeping("web1", "web-1", 1);
        drainKeeping("printer", "web-1", 1).value();
        cluster.consensus.isolate(List.of(TestCluster.id(0)));
        leader.advance(TestCluster.ELECTION.multipliedBy(3));
        cluster.consensus.heal();
        leader.advance(TestCluster.ELECTION.multipliedBy(2));

        assertThat(call.error()).contains("the minimum is 1");
        assertThat(reason("web1")).isNull();
    }

    @Test
    void anAgentThatIgnoresTheConditionCannotEndTheDrain() {
        drain();
        MaintenanceOrder drain = order();
        step(drain, CLAIM);
        step(drain, SAVED);

        Call<MaintenanceReply> call = leader.start(
                CatalogMethods.MAINTENANCE_SET_GUARDED,
                new MaintenanceRequest("", "web1", "web-1", false, "", 0, Duration.ofSeconds(1), TestServer.NO_TOKEN));

        assertThat(step(order(), CLAIM)).isFalse();
        assertThat(call.value().refusal()).contains("before 0.10.0");
        assertThat(reason("web1")).isNotNull();
    }

    private Call<MaintenanceReply> drainKeeping(String node, String id, int minPassing) {
        return leader.start(
                CatalogMethods.MAINTENANCE_SET_GUARDED,
                new MaintenanceRequest("", node, id, true, "", minPassing, null, TestServer.NO_TOKEN));
    }

    @Test
    void limitsReasonsAndWaitingOrders() {
        assertThat(set("web1", "", true, "é".repeat(513)).error()).contains("it has 1026 bytes");
        for (int count = 0; count < MaintenanceOrders.MAX_PER_NODE; count++) {
            assertThat(set("web1", "", true, "é".repeat(512)).isDone()).isFalse();
        }
        step(order(), CLAIM);
        assertThat(drain().error()).contains("too many maintenance requests");

        leader.advance(Duration.ofSeconds(4));
        assertThat(cluster.gossip.events())
                .filteredOn("praetor:removal web1"::equals)
                .hasSize(MaintenanceOrders.MAX_PER_NODE + 1);
    }

    @Test
    void warnsAboutASidecarThatStaysInTheMeshOrIsRemoved() {
        leader.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node("web1")
                        .address("127.0.0.9")
                        .skipNodeUpdate(true)
                        .service(new NodeServiceBuilder()
                                .id("proxy")
                                .service("proxy")
                                .kind("connect-proxy")
                                .port(21000)
                                .proxy(new ConnectProxyConfigBuilder()
                                        .destinationServiceName("web")
                                        .destinationServiceId("web-1")
                                        .build())
                                .build())
                        .build());
        Call<MaintenanceReply> call = drain();
        MaintenanceOrder order = order();
        step(order, CLAIM);
        step(order, SAVED);
        assertThat(call.value().note()).contains("stays in the mesh");

        call = drain();
        order = order();
        step(order, CLAIM);
        leader.call(CatalogMethods.DEREGISTER, new DeregisterRequest("", "web1", "proxy", "", "", TestServer.NO_TOKEN));
        step(order, SAVED);
        assertThat(call.value().note()).contains("removed from the catalog");
    }

    private void assertWithdrawn(MaintenanceOrder order) {
        assertThat(step(order, CLAIM)).isFalse();
        assertThat(read().maintenance()).isNull();
        assertThat(reason("web1")).isNull();
    }

    private void agent(UnaryOperator<Map<String, String>> tags) {
        Member member = FakeGossip.client("web1", "22222222-2222-3333-4444-555555555555");
        cluster.gossip.alive(ServerTags.member("web1", member.address(), tags.apply(member.tags())));
    }

    private void register(String node, String service) {
        leader.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node(node)
                        .address("127.0.0.9")
                        .skipNodeUpdate(true)
                        .service(new NodeServiceBuilder()
                                .id("web-1")
                                .service(service)
                                .build())
                        .build());
    }

    private Call<MaintenanceReply> drain() {
        return set("web1", "web-1", true, "");
    }

    private Call<MaintenanceReply> set(String node, String id, boolean enable, String reason) {
        return leader.start(
                CatalogMethods.MAINTENANCE_SET,
                new MaintenanceRequest("", node, id, enable, reason, 0, null, TestServer.NO_TOKEN));
    }

    private IndexedNodeServiceList read() {
        return follower.call(
                CatalogMethods.NODE_SERVICE_LIST, new NodeSpecificRequest("", "web1", "", false, TestServer.DEFAULT));
    }

    private MaintenanceOrder order() {
        return Objects.requireNonNull(read().maintenance()).getFirst();
    }

    private boolean step(MaintenanceOrder order, String step) {
        return follower.call(
                CatalogMethods.MAINTENANCE_UPDATE,
                new MaintenanceUpdate("", "web1", order.id(), step, TestServer.NO_TOKEN));
    }

    private @Nullable String reason(String node) {
        HealthCheck check = CatalogReads.check(state(), node, CHECK);
        return check == null ? null : check.notes();
    }

    private StateSnapshot state() {
        return leader.node.consensus().snapshot();
    }
}
