package dev.praetor.interop.fault.workload;

import static dev.praetor.interop.fault.workload.Senders.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.interop.fault.workload.Senders.Entrance;
import java.io.IOException;
import java.util.List;

/** Uses dc1 from a federated datacenter and from a peer, and uses those from dc1. Owned by the fault thread. */
public record OtherSitesWorkload(Senders senders) {
    /**
     * Starts the clients of a WAN federation.
     *
     * @param secondary the server of dc2, which looks up all tokens in dc1
     * @param agent a client agent of dc1 whose {@link EverydayWorkload} runs
     */
    public void startFederation(ServerProcess secondary, ServerProcess agent) throws IOException {
        HttpConnection remote = senders.connect(secondary);
        HttpConnection local = senders.connect(agent);
        Senders.retry(() -> remote.put("/v1/session/create", ""));
        Senders.retry(() -> local.get("/v1/catalog/nodes?dc=dc2"));
        EverydayWorkload everyday = new EverydayWorkload(senders);
        everyday.startReads(Entrance.of(secondary), agent.name());
        everyday.startQueriesAndTokens(Entrance.of(secondary), agent.name());
        everyday.holdLock(Entrance.of(secondary));
        senders.start(Entrance.of(agent), "replication", (http, round) -> {
            String value = "\"round-" + round + "\"";
            Senders.retry(() -> http.put("/v1/config", """
                {"Kind": "service-defaults", "Name": "replicated", "Meta": {"round": %s}}
                """.formatted(value)));
            Senders.awaitText(value, () -> ok(remote.get("/v1/config/service-defaults")));
        });
        senders.start(
                Entrance.of(agent),
                "read of dc2",
                (http, _) ->
                        assertThat(ok(http.get("/v1/catalog/nodes?dc=dc2"))).contains(secondary.address()));
        MovingService.follow(
                senders,
                secondary,
                "remote-service",
                () -> ok(local.get("/v1/health/service/remote-service?dc=dc2&cached")));
    }

    /** The peer dials, so it has to find each new leader of dc1. */
    public void startPeering(ServerProcess peer, ServerProcess agent) {
        HttpConnection remote = senders.connect(peer);
        HttpConnection local = senders.connect(agent);
        String token = Senders.retry(() -> local.post("/v1/peering/token", "{\"PeerName\": \"other\"}"));
        Senders.retry(
                () -> remote.post("/v1/peering/establish", token.replaceFirst("\\{", "{\"PeerName\": \"other\",")));
        for (HttpConnection side : List.of(local, remote)) {
            Senders.retry(() -> side.put("/v1/config", """
                {"Kind": "exported-services", "Name": "default",
                 "Services": [{"Name": "exported-service", "Consumers": [{"Peer": "other"}]}]}
                """));
        }
        String imported = "/v1/health/service/exported-service?peer=other&cached";
        MovingService.follow(senders, agent, "exported-service", () -> ok(remote.get(imported)));
        MovingService.follow(senders, peer, "exported-service", () -> ok(local.get(imported)));
    }
}
