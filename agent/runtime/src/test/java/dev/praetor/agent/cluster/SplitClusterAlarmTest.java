package dev.praetor.agent.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.server.members.ServerTags;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SplitClusterAlarmTest {

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final Map<String, Member> members = new TreeMap<>();
    private final List<String> fixes = new ArrayList<>();
    private final List<String> reports = new ArrayList<>();
    private final SplitClusterAlarm alarm =
            new SplitClusterAlarm(() -> List.copyOf(members.values()), timers, (clusters, fix) -> {
                reports.add(clusters);
                fixes.add(fix);
            });

    private void server(String name, String cluster, MemberStatus status) {
        Map<String, String> tags = new ServerTags("dc1", name, 8300, 0, 0, 0, false, 3, false, false).lan();
        if (!cluster.isEmpty()) {
            tags.put(RaftClusters.TAG, cluster);
        }
        Member member = ServerTags.member(name, new InetSocketAddress("127.0.0.1", 8301), tags)
                .with(status);
        members.put(name, member);
        alarm.member(new MemberEvent(MemberEvent.Kind.UPDATED, member));
    }

    @Test
    void ignoresServersOfOlderReleasesAndFailedServers() {
        server("s1", "a", MemberStatus.ALIVE);
        server("s2", "a", MemberStatus.ALIVE);
        server("older", "", MemberStatus.ALIVE);
        server("gone", "b", MemberStatus.FAILED);
        timers.advance(SplitClusterAlarm.INTERVAL);

        assertThat(reports).isEmpty();
        assertThat(alarm.clusters()).isZero();
    }

    @Test
    void reportsALostServerOnlyIfItKeepsRunning() {
        String original = new UUID(1, 2).toString();
        server("recovered", ClusterIds.next(original, new SplittableRandom(1)), MemberStatus.ALIVE);
        server("lost", original, MemberStatus.ALIVE);
        server("lost", original, MemberStatus.FAILED);
        timers.advance(SplitClusterAlarm.INTERVAL);
        assertThat(reports).isEmpty();
        assertThat(alarm.clusters()).isZero();

        server("lost", original, MemberStatus.ALIVE);
        timers.advance(SplitClusterAlarm.INTERVAL);
        assertThat(reports).containsExactly("[lost] [recovered]");
        assertThat(fixes.getFirst())
                .contains("docs/operate/failures/split-cluster.md#when-a-lost-server-returns")
                .doesNotContain("choose");
        assertThat(alarm.clusters()).isEqualTo(2);
    }

    @Test
    void reportsTwoRecoveriesAtOnce() {
        String original = new UUID(1, 2).toString();
        SplittableRandom random = new SplittableRandom(1);
        server("recovered", ClusterIds.next(original, random), MemberStatus.ALIVE);
        server("rival", ClusterIds.next(original, random), MemberStatus.ALIVE);

        assertThat(reports).containsExactly("[recovered] [rival]");
        assertThat(fixes.getFirst()).startsWith("choose the cluster to keep");
    }

    @Test
    void repeatsUntilTheConflictIsResolved() {
        server("s1", "b", MemberStatus.ALIVE);
        server("s2", "b", MemberStatus.ALIVE);
        server("s3", "a", MemberStatus.ALIVE);
        server("s3", "a", MemberStatus.ALIVE);
        assertThat(reports).containsExactly("[s1, s2] [s3]");
        assertThat(alarm.clusters()).isEqualTo(2);

        timers.advance(SplitClusterAlarm.INTERVAL);
        assertThat(reports).containsExactly("[s1, s2] [s3]", "[s1, s2] [s3]");

        server("s3", "b", MemberStatus.ALIVE);
        timers.advance(SplitClusterAlarm.INTERVAL);
        assertThat(reports).hasSize(2);
        assertThat(alarm.clusters()).isEqualTo(1);
    }
}
