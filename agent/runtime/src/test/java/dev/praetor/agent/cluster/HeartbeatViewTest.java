package dev.praetor.agent.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.model.heartbeat.AdvertisedServer;
import dev.praetor.model.heartbeat.EventCursor;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.heartbeat.RelayedEvent;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.server.members.ServerTags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeartbeatViewTest {

    private final List<String> published = new ArrayList<>();
    private final HeartbeatView view = new HeartbeatView("web", new PoolListener() {
        @Override
        public void member(MemberEvent event) {
            published.add(event.kind() + " " + event.member().name());
        }

        @Override
        public void event(UserEvent event) {
            published.add(event.name());
        }
    });

    static AdvertisedServer server(String name, int port, boolean alive) {
        ServerTags tags = new ServerTags("dc1", name, port, 0, 0, 0, false, 0, false, false);
        return new AdvertisedServer(name, "10.0.0.1", 8301, tags.lan(), alive);
    }

    static HeartbeatResponse response(int status, long index, List<AdvertisedServer> servers, RelayedEvent... events) {
        return new HeartbeatResponse(
                status,
                index,
                false,
                Duration.ofSeconds(20),
                7,
                1,
                servers,
                EventCursor.NONE,
                List.of(events),
                false,
                "",
                Duration.ZERO,
                "");
    }

    private List<String> update(long index, List<AdvertisedServer> servers, RelayedEvent... events) {
        published.clear();
        view.update(response(HeartbeatAgent.ALIVE, index, servers, events));
        return published;
    }

    @Test
    void publishesOnlyChangesAmongTheServers() {
        assertThat(update(1, List.of(server("a", 1, true), server("b", 2, true), server("c", 3, true))))
                .containsExactly("JOINED a", "JOINED b", "JOINED c");
        assertThat(update(1, null)).isEmpty();
        assertThat(update(1, List.of())).isEmpty();
        assertThat(update(1, List.of(server("a", 9, true), server("b", 2, false))))
                .containsExactly("UPDATED a", "FAILED b", "LEFT c");
    }

    @Test
    void serversAreFailedFromADisconnectUntilTheNextResponse() {
        update(1, List.of(server("a", 1, true), server("b", 2, false)));
        view.disconnected();
        assertThat(view.servers()).extracting(Member::status).containsOnly(MemberStatus.FAILED);
        assertThat(update(1, null)).containsExactly("JOINED a");
    }

    @Test
    void deliversAnEventOnceAlthoughAnotherServerRepeatsIt() {
        RelayedEvent first = new RelayedEvent("deploy", Bytes.wrap(new byte[] {1}), 4);
        RelayedEvent second = new RelayedEvent("deploy", Bytes.wrap(new byte[] {1}), 5);
        assertThat(update(1, null, first)).containsExactly("deploy");
        assertThat(update(1, null, first, second)).containsExactly("deploy");
        assertThat(view.eventTime()).isEqualTo(5);
    }

    @Test
    void requestsAFullSyncWhenTheAgentHasRejoined() {
        assertThat(update(1, null)).isEmpty();
        assertThat(update(8, null)).containsExactly(EventNames.REMOVAL);
        assertThat(update(8, null)).isEmpty();
    }
}
