package dev.praetor.server.endpoint.removal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.removal.PendingRemoval;
import dev.praetor.model.removal.RemovalDoneRequest;
import dev.praetor.model.removal.RemoveReply;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.server.members.ServerTags;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How the leader handles a removal for each kind of registration owner. */
class RemovalTest {

    private static final String ID = "22222222-2222-3333-4444-555555555555";

    private final TestCluster cluster = new TestCluster(1);
    private final FakeGossip gossip = cluster.gossip;
    private final TestServer server = cluster.start(0);

    @AfterEach
    void close() {
        cluster.close();
    }

    /** A client agent on the node {@code web1}. */
    private void client(boolean praetor) {
        Member member = FakeGossip.client("web1", ID);
        gossip.alive(praetor ? ServerTags.member("web1", member.address(), PraetorTag.addTo(member.tags())) : member);
    }

    private void register(String node, String... ids) {
        for (String id : ids) {
            server.call(
                    CatalogMethods.REGISTER,
                    new RegisterRequestBuilder()
                            .node(node)
                            .address("127.0.0.9")
                            .skipNodeUpdate(CatalogReads.node(state(), node) != null)
                            .service(new NodeServiceBuilder()
                                    .id(id)
                                    .service("web")
                                    .build())
                            .build());
        }
    }

    private StateSnapshot state() {
        return server.node.consensus().snapshot();
    }

    private RemoveReply remove(String node, String serviceId, boolean force) {
        return server.call(CatalogMethods.REMOVE, new RemoveRequest("", node, serviceId, force, TestServer.NO_TOKEN));
    }

    private List<PendingRemoval> pending() {
        List<PendingRemoval> removals = server.call(
                        CatalogMethods.NODE_SERVICE_LIST,
                        new NodeSpecificRequest("", "web1", "", false, TestServer.DEFAULT))
                .removals();
        return removals == null ? List.of() : removals;
    }

    private void confirm(PendingRemoval removal) {
        server.call(
                CatalogMethods.REMOVAL_DONE,
                new RemovalDoneRequest("", "web1", removal.serviceId(), removal.index(), TestServer.NO_TOKEN));
    }

    @Test
    void removalStaysPendingUntilTheAgentConfirms() {
        client(true);
        register("web1", "web-1", "web-2");
        RemoveReply reply = remove("WEB1", "web-1", false);
        assertThat(reply.by()).isEqualTo("agent");
        assertThat(reply.note()).contains("configuration files");
        assertThat(CatalogReads.service(state(), "web1", "web-1")).isNull();
        assertThat(CatalogReads.service(state(), "web1", "web-2")).isNotNull();
        assertThat(gossip.events()).contains("praetor:removal web1");
        server.advance(Duration.ofSeconds(3));
        assertThat(pending()).singleElement().satisfies(removal -> {
            assertThat(removal.serviceId()).isEqualTo("web-1");
            assertThat(removal.age()).isEqualTo(Duration.ofSeconds(3));
        });
        confirm(pending().getFirst());
        assertThat(pending()).isEmpty();
    }

    @Test
    void staleConfirmationKeepsALaterRemoval() {
        client(true);
        register("web1", "web-1");
        remove("web1", "web-1", false);
        PendingRemoval first = pending().getFirst();
        register("web1", "web-1");
        remove("web1", "web-1", false);
        confirm(first);
        assertThat(pending()).hasSize(1);
    }

    @Test
    void removalsExpireAfterADay() {
        client(true);
        register("web1", "web-1");
        remove("web1", "web-1", false);
        server.advance(Duration.ofHours(23));
        assertThat(pending()).hasSize(1);
        server.advance(Duration.ofHours(2));
        assertThat(pending()).isEmpty();
    }

    @Test
    void liveConsulAgentRequiresForce() {
        client(false);
        register("web1", "web-1", "a'b; c");
        RemoveReply rejected = remove("web1", "web-1", false);
        assertThat(rejected.removed()).isFalse();
        assertThat(rejected.refusal())
                .contains("runs a Consul agent", "consul services deregister -id=web-1 ", "\"Force\": true");
        assertThat(CatalogReads.service(state(), "web1", "web-1")).isNotNull();
        assertThat(remove("web1", "a'b; c", false).refusal()).contains("-id='a'\\''b; c' ");
        RemoveReply forced = remove("web1", "web-1", true);
        assertThat(forced.by()).isEqualTo("catalog");
        assertThat(forced.note()).endsWith("consul services deregister -id=web-1");
        assertThat(CatalogReads.service(state(), "web1", "web-1")).isNull();
        assertThat(pending()).isEmpty();
    }

    @Test
    void removesAFailedNodeWithItsLastService() {
        client(true);
        register("web1", "web-1", "web-2");
        gossip.failed("web1");
        RemoveReply first = remove("web1", "web-1", false);
        assertThat(first.by()).isEqualTo("catalog");
        assertThat(first.note()).contains("still listed");
        assertThat(gossip.status("web1")).isEqualTo(MemberStatus.FAILED);
        assertThat(remove("web1", "web-2", false).by()).isEqualTo("force-leave");
        assertThat(gossip.status("web1")).isEqualTo(MemberStatus.LEFT);
        assertThat(CatalogReads.node(state(), "web1")).isNull();
        assertThat(pending()).as("for the agent that comes back").hasSize(2);
    }

    @Test
    void removesANodeUnlessItIsAlive() {
        client(true);
        register("web1", "web-1");
        assertThat(remove("web1", "", true).refusal()).startsWith("Node \"web1\" is alive");
        assertThat(CatalogReads.node(state(), "web1")).isNotNull();
        gossip.failed("web1");
        assertThat(remove("web1", "", false).by()).isEqualTo("force-leave");
        assertThat(CatalogReads.node(state(), "web1")).isNull();
    }

    @Test
    void removesExternalRegistrationsFromTheCatalog() {
        register("outside", "web-1");
        assertThat(remove("outside", "web-1", false)).isEqualTo(RemoveReply.removed("catalog", ""));
        assertThat(remove("outside", "web-1", false).unknown()).isTrue();
        assertThat(remove("outside", "", false)).isEqualTo(RemoveReply.removed("catalog", ""));
        assertThat(remove("outside", "", false).unknown()).isTrue();
        assertThat(remove(TestServer.NODE, "consul", false).refusal()).contains("is the server on node");
    }
}
