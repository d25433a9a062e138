package dev.praetor.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.consensus.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.operator.AutopilotConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs the policy against a simulated cluster that applies each change at once. */
class VoterPolicyTest {
    private static final ServerStats CURRENT = new ServerStats(Duration.ZERO, 1, 1, false);

    private final Map<String, KnownServer> servers = new TreeMap<>();
    private final Set<String> voters = new TreeSet<>();
    private final Set<String> down = new TreeSet<>();
    private final List<String> changes = new ArrayList<>();
    private AutopilotOverview overview = AutopilotOverview.NONE;
    private Instant now = Instant.ofEpochSecond(1_000_000);
    private String leader = "";

    /**
     * Adds servers whose zone is the first letter of their name; {@code r} is a read replica, {@code x} has no zone.
     */
    private void add(String... names) {
        for (String name : names) {
            String zone = name.startsWith("x") ? "" : name.substring(0, 1);
            servers.put(
                    name, new KnownServer(name, name, name, MemberStatus.ALIVE, "", 3, zone.equals("r"), zone, false));
        }
    }

    private void start(String... initialVoters) {
        voters.addAll(List.of(initialVoters));
        leader = initialVoters[0];
        run(30);
    }

    private boolean hasQuorum(Set<String> down) {
        return voters.stream().filter(id -> !down.contains(id)).count() > voters.size() / 2;
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            if (down.contains(leader)) {
                leader = voters.stream()
                        .filter(id -> !down.contains(id))
                        .findFirst()
                        .orElseThrow();
            }
            int steps = 0;
            for (VoterPolicy.Change change = next(); change != null; change = next()) {
                assertThat(++steps).as("changes without an end: %s", changes).isLessThan(30);
                apply(change);
            }
            now = now.plusSeconds(1);
        }
    }

    private VoterPolicy.@Nullable Change next() {
        List<Member> members = servers.keySet().stream()
                .map(id -> new Member(id, id, voters.contains(id)))
                .toList();
        Map<String, ServerStats> stats = servers.keySet().stream().collect(Collectors.toMap(id -> id, _ -> CURRENT));
        overview = new HealthAssessment(
                        AutopilotConfig.DEFAULT,
                        Duration.ZERO,
                        List.copyOf(servers.values()),
                        members,
                        leader,
                        CURRENT,
                        stats,
                        Map.of(),
                        down)
                .evaluate(overview, now);
        return VoterPolicy.next(overview, AutopilotConfig.DEFAULT, now);
    }

    private void apply(VoterPolicy.Change change) {
        String id = change.server().id();
        changes.add((change.promote() ? "+" : "-") + id);
        if (change.promote()) {
            assertThat(change.server().readReplica()).isFalse();
            assertThat(down).doesNotContain(id);
            assertThat(voters.add(id)).isTrue();
        } else {
            assertThat(id).isNotEqualTo(leader);
            assertThat(voters.remove(id)).isTrue();
        }
        assertThat(hasQuorum(down)).as("quorum after %s", changes).isTrue();
    }

    @Test
    void keepsOneVoterPerZoneAndNeverDemotesTheLeader() {
        add("a1", "a2", "b1", "b2", "c1", "c2", "r1");
        start("a2", "a1", "b1", "b2", "c1", "c2");

        assertThat(voters).containsExactly("a2", "b1", "c1");
        assertThat(overview.servers().values())
                .extracting(overview::nodeType)
                .containsExactly(
                        "zone-standby",
                        "zone-voter",
                        "zone-voter",
                        "zone-standby",
                        "zone-voter",
                        "zone-standby",
                        "read-replica");
    }

    @Test
    void replacesAVoterFromItsZoneAfterTenSeconds() {
        add("a1", "a2", "b1", "b2", "c1", "c2");
        start("a1", "b1", "c1");
        down.add("c1");

        run(10);
        assertThat(changes).isEmpty();
        run(1);
        assertThat(changes).containsExactly("+c2", "-c1");
    }

    @Test
    void borrowsAStandbyWhileAZoneIsLost() {
        add("a1", "a2", "b1", "b2", "c1", "c2");
        start("a1", "b1", "c1");
        down.addAll(List.of("c1", "c2"));
        run(11);
        assertThat(changes).containsExactly("+a2", "-c1");
        assertThat(overview.nodeType(Objects.requireNonNull(overview.servers().get("a2"))))
                .isEqualTo("zone-extra-voter");

        down.clear();
        run(11);
        assertThat(changes).containsExactly("+a2", "-c1", "+c1", "-a2");
    }

    @Test
    void demotesAVoterThatBecameAReadReplicaWithoutZones() {
        add("x1", "x2", "x3", "r1");
        start("x1", "r1");

        assertThat(changes).containsExactly("+x2", "+x3", "-r1");
    }

    @Test
    void keepsQuorumUnderRandomFailuresAndConverges() {
        long seed = Seed.VALUE;
        System.out.println("seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 100; round++) {
            new VoterPolicyTest().runRandomCluster(random);
        }
    }

    private void runRandomCluster(SplittableRandom random) {
        add("a0");
        for (int number = random.nextInt(9); number > 0; number--) {
            add("abcderx".charAt(random.nextInt(7)) + Integer.toString(number));
        }
        List<String> names = List.copyOf(servers.keySet());
        start(names.stream()
                .filter(id -> id.equals("a0") || (!id.startsWith("r") && random.nextBoolean()))
                .toArray(String[]::new));
        for (int step = 0; step < 20; step++) {
            String id = names.get(random.nextInt(names.size()));
            if (!down.remove(id) && down.add(id) && !hasQuorum(down)) {
                down.remove(id);
            }
            run(random.nextInt(14));
        }
        down.clear();
        run(12);

        List<String> eligible = names.stream().filter(id -> !id.startsWith("r")).toList();
        Set<String> zones = zonesOf(eligible);
        assertThat(voters)
                .as("%s after %s", names, changes)
                .hasSize(Math.min(eligible.size(), Math.max(3, zones.size())));
        assertThat(zonesOf(voters)).isEqualTo(zones);
    }

    private static Set<String> zonesOf(Collection<String> ids) {
        return ids.stream()
                .map(id -> id.startsWith("x") ? id : id.substring(0, 1))
                .collect(Collectors.toSet());
    }
}
