package dev.praetor.server.endpoint.candidate;

import static dev.praetor.server.endpoint.candidate.CanaryCluster.CHANGE;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.ID;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.id;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateSync;
import dev.praetor.model.kv.BatchLimits;
import dev.praetor.model.kv.KeyRule;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.protocol.KvMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.state.kv.Candidates;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which candidates may start. */
class CandidateAdmissionTest {

    private static final List<String> E1 = List.of("e1");

    private final CanaryCluster cluster = new CanaryCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private void assertRejected(CandidateSync request, String... error) {
        long before = cluster.state().index();
        assertThat(cluster.start(request).error()).contains(error);
        assertThat(cluster.state().index()).isEqualTo(before);
    }

    @Test
    void rejectsInvalidRequests() {
        assertRejected(request("none", "edge", E1, "edge/a=2"), " 400 ", "Invalid candidate ID \"none\"");
        assertRejected(request(ID, "edge", E1, "edge/a=1"), " 400 ", "Nothing to try");
        assertRejected(request(ID, "edge", E1, "other=1"), " 400 ", "must start with the prefix");
        assertRejected(request(ID, "edge", List.of(), "edge/a=2"), " 400 ", "there are 0");
        assertRejected(request(ID, "edge", Collections.nCopies(1_001, "e1"), "edge/a=2"), " 400 ", "there are 1001");
        assertRejected(request(ID, "edge", E1, "edge/a=" + "x".repeat(BatchLimits.MAX_BYTES)), " 413 ");
    }

    @Test
    void canaryMustFollowAChangedKeyAndSayThatItCanBeOne() {
        assertRejected(request(ID, "edge", List.of("e9"), "edge/a=2"), " 409 ", "Unknown service ID \"e9\"");
        assertRejected(request(ID, "", E1, "other=2"), " 409 ", "cannot be a canary");
        cluster.report("e1", "edge/", "applied", "");
        assertRejected(CHANGE, " 409 ", "\"e1\" on node \"n\" cannot be a canary");
    }

    @Test
    void prefixesAndInstancesHaveOneCandidateAtATime() {
        cluster.follow("e1", "shop/");
        cluster.follow("e2", "shop/");
        cluster.start(CHANGE).value();

        for (String prefix : List.of("", "edge", "edge/sub")) {
            assertRejected(
                    request(id(1), prefix, List.of("e2"), "edge/sub/x=1"), " 409 ", ID + " on \"edge/\"", "4f2a");
        }
        assertRejected(request(id(1), "shop", E1, "shop/x=1"), "already a canary of candidate " + ID);
        assertThat(cluster.start(request(id(1), "shop", List.of("e2"), "shop/x=1"))
                        .value()
                        .isActive())
                .isTrue();
    }

    @Test
    void keyRulesApply() {
        cluster.leader().node.configureKeyRules(List.of(new KeyRule(Bytes.of("edge/"), true, 5_000, List.of())));
        assertRejected(request(ID, "edge", E1, "edge/a.json={"), "invalid JSON");
        assertRejected(request(ID, "edge", E1, "edge/a=" + "x".repeat(5_000)), "its max_bytes is 5000");
    }

    @Test
    void storeQuotaAppliesToDryRunsAndCandidatesButNotToTheirEnd() {
        cluster.start(request(ID, "edge", E1, "edge/a=" + "x".repeat(5 << 20))).value();
        cluster.servers.gossip.alive(FakeGossip.server("server-1", "1", 8301, Map.of(CapacityTag.TAG, "4")));
        cluster.advance(2);
        SyncRequest small =
                request(ID, "shop", E1, "shop/a=" + "x".repeat(100_000)).sync();
        assertThat(cluster.leader().rejection(KvMethods.CHECK_SYNC, small)).contains("State store quota exceeded");

        cluster.renew().value();
        cluster.cancel(ID);
        assertThat(cluster.leader().call(KvMethods.CHECK_SYNC, small)).isTrue();
        assertRejected(request(id(1), "edge", E1, "edge/a=" + "x".repeat(5 << 20)), "State store quota exceeded");
    }

    @Test
    void tableIsBounded() {
        for (int number = 0; number < 300; number++) {
            cluster.cancel(cluster.start(request(id(1_000 + number), "edge", E1, "edge/a=2"))
                    .value()
                    .id());
        }
        for (int number = 1; number <= Candidate.MAX_ACTIVE; number++) {
            String name = "p" + number;
            cluster.follow(name, name);
            cluster.start(request(id(number), name, List.of(name), name + "/a=1"))
                    .value();
        }
        assertRejected(CHANGE, "limit of 64 active candidates");
        assertThat(Candidates.all(cluster.state())).hasSize(256);
    }
}
