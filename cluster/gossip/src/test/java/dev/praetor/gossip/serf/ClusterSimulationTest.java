package dev.praetor.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import dev.praetor.gossip.KeyringResult;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.codec.KeyringException;
import dev.praetor.gossip.swim.GossipTuning;
import dev.praetor.gossip.transport.SimulatedNetwork;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Simulates whole clusters in virtual time and checks each member's view after joins, leaves, failures and partitions
 * (wire-gossip.md section 7).
 */
class ClusterSimulationTest {

    /** A broadcast can miss a member, which then learns of the change from a periodic push/pull. */
    private static final Duration CONVERGENCE = Duration.ofMinutes(5);

    private final long seed = Seed.VALUE;
    private final SimulatedNetwork network = new SimulatedNetwork(seed);
    private final Map<String, SimulatedMember> members = new LinkedHashMap<>();
    private Keyring keyring;
    private GossipTuning tuning = GossipTuning.LAN;

    /** With the default of four transmissions, a few percent of all broadcasts miss a member of a small pool. */
    private void makeBroadcastsReliable() {
        tuning = new GossipTuning(
                tuning.gossipInterval(),
                8,
                16,
                tuning.probeInterval(),
                tuning.probeTimeout(),
                tuning.suspicionMultiplier());
    }

    private SimulatedMember start(int number) {
        return start(number, settings -> SerfSettings.of(settings.name(), settings.tags(), tuning, settings.logger()));
    }

    private SimulatedMember start(int number, UnaryOperator<SerfSettings> change) {
        String name = "n" + number;
        InetSocketAddress address = new InetSocketAddress("10.0." + number / 250 + "." + (number % 250 + 1), 8301);
        SimulatedMember member =
                new SimulatedMember(network, name, address, keyring, change, seed * 1_000 + network.packets() + number);
        members.put(name, member);
        advance(Duration.ofMillis(1));
        return member;
    }

    /** Starts a cluster and waits until all members see each other. */
    private void startCluster(int size) {
        System.out.println("seed " + seed);
        for (int number = 0; number < size; number++) {
            SimulatedMember member = start(number);
            if (number > 0) {
                join(member, members.get("n0"));
            }
        }
        // Push/pull delivers anything that gossip missed.
        advanceUntil(Duration.ofMinutes(3), () -> allSee(allAlive()));
    }

    private void join(SimulatedMember member, SimulatedMember other) {
        List<Outcome<Integer>> outcomes = new ArrayList<>();
        member.join(other, outcomes);
        advanceUntil(Duration.ofSeconds(20), () -> !outcomes.isEmpty());
        assertThat(outcomes).containsExactly(new Outcome.Success<>(1));
    }

    private Map<String, MemberStatus> allAlive() {
        Map<String, MemberStatus> expected = new TreeMap<>();
        members.keySet().forEach(name -> expected.put(name, MemberStatus.ALIVE));
        return expected;
    }

    private boolean allSee(Map<String, MemberStatus> expected) {
        return members.values().stream()
                .filter(member -> !member.host.isCrashed() && !member.host.isPaused())
                .allMatch(member -> member.statuses().equals(expected));
    }

    private void advance(Duration time) {
        network.advance(time);
        members.values().forEach(SimulatedMember::check);
    }

    private void advanceUntil(Duration atMost, BooleanSupplier condition) {
        long end = network.nanoTime() + atMost.toNanos();
        while (!condition.getAsBoolean()) {
            if (network.nanoTime() > end) {
                StringBuilder seen = new StringBuilder("seed " + seed + ":\n");
                members.values()
                        .forEach(member -> seen.append(member.name)
                                .append(' ')
                                .append(member.statuses())
                                .append('\n'));
                throw new AssertionError(seen);
            }
            advance(Duration.ofMillis(50));
        }
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void memberWithoutGossipRoundsOrProbesStaysInThePool() {
        startCluster(2);
        tuning = new GossipTuning(Duration.ZERO, 3, 4, Duration.ZERO, tuning.probeTimeout(), 4);
        join(start(2), members.get("n0"));

        // A ticker without a pause would keep virtual time from advancing.
        advance(CONVERGENCE);

        assertThat(allSee(allAlive())).isTrue();
    }

    @Test
    void allMembersSeeEachOther() {
        startCluster(20);
        members.values()
                .forEach(member -> assertThat(member.memberEvents)
                        .as(member.name)
                        .hasSize(20)
                        .doesNotHaveDuplicates()
                        .allMatch(line -> line.startsWith("JOINED ")));
    }

    @Test
    void distinguishesCrashFromGracefulLeave() {
        makeBroadcastsReliable();
        startCluster(8);
        members.get("n3").host.crash();
        List<Outcome<Void>> left = new ArrayList<>();
        members.get("n5").pool.leave().whenDone(left::add);
        advanceUntil(Duration.ofSeconds(15), () -> !left.isEmpty());
        assertThat(left).containsExactly(Outcome.done());
        members.get("n5").host.crash();
        Map<String, MemberStatus> expected = allAlive();
        expected.put("n3", MemberStatus.FAILED);
        expected.put("n5", MemberStatus.LEFT);
        advanceUntil(CONVERGENCE, () -> allSee(expected));
        assertThat(members.get("n0").memberEvents)
                .contains("FAILED n3", "LEFT n5")
                .doesNotContain("FAILED n5");
    }

    @Test
    void hiddenMemberAppearsLeftUntilVisibleAgain() {
        makeBroadcastsReliable();
        startCluster(5);
        SimulatedMember hidden = members.get("n4");
        hidden.pool.setVisible(false);
        Map<String, MemberStatus> expected = allAlive();
        expected.put("n4", MemberStatus.LEFT);
        advanceUntil(CONVERGENCE, () -> allSee(expected));
        members.get("n2").host.crash();
        expected.put("n2", MemberStatus.FAILED);
        advanceUntil(Duration.ofMinutes(2), () -> allSee(expected));
        hidden.pool.setVisible(true);
        expected.put("n4", MemberStatus.ALIVE);
        advanceUntil(CONVERGENCE, () -> allSee(expected));
        advance(Duration.ofMinutes(2));
        assertThat(allSee(expected)).isTrue();
        assertThat(members.get("n0").memberEvents).containsSequence("LEFT n4", "FAILED n2", "JOINED n4");
    }

    @Test
    void memberUnhiddenWhileLeavingRejoinsAfterTheLeave() {
        startCluster(3);
        members.get("n2").pool.setVisible(false);
        members.get("n2").pool.setVisible(true);
        advanceUntil(CONVERGENCE, () -> members.get("n0").memberEvents.contains("LEFT n2"));
        advanceUntil(CONVERGENCE, () -> allSee(allAlive()));
        List<Outcome<Void>> left = new ArrayList<>();
        members.get("n1").pool.setVisible(false);
        advanceUntil(CONVERGENCE, () -> members.get("n0").statuses().get("n1") == MemberStatus.LEFT);
        advance(Duration.ofSeconds(20));
        members.get("n1").pool.leave().whenDone(left::add);
        members.get("n1").pool.setVisible(true);
        advance(Duration.ofMinutes(1));
        assertThat(left).containsExactly(Outcome.done());
        assertThat(members.get("n0").statuses()).containsEntry("n1", MemberStatus.LEFT);
    }

    @Test
    void leftMemberRejoinsWithSameName() {
        makeBroadcastsReliable();
        startCluster(5);
        members.get("n4").pool.leave();
        advanceUntil(CONVERGENCE, () -> members.get("n0").statuses().get("n4") == MemberStatus.LEFT);
        members.get("n4").host.crash();
        SimulatedMember restarted = start(4);
        join(restarted, members.get("n0"));
        advanceUntil(CONVERGENCE, () -> allSee(allAlive()));
        advance(Duration.ofMinutes(2));
        assertThat(allSee(allAlive())).isTrue();
    }

    @Test
    void detectsCrashRightAfterRejoinFromForceLeave() {
        startCluster(2);
        SimulatedMember observer = members.get("n0");
        members.get("n1").host.crash();
        for (int round = 0; round < 200; round++) {
            advanceUntil(Duration.ofMinutes(1), () -> observer.statuses().get("n1") == MemberStatus.FAILED);
            observer.pool.forceLeave("n1", false);
            advanceUntil(Duration.ofSeconds(5), () -> observer.statuses().get("n1") == MemberStatus.LEFT);

            SimulatedMember restarted = start(1);
            List<Outcome<Integer>> joined = new ArrayList<>();
            restarted.join(observer, joined);
            while (joined.isEmpty()) {
                advance(Duration.ofMillis(1));
            }
            restarted.host.crash();
        }
        advanceUntil(Duration.ofMinutes(1), () -> observer.statuses().get("n1") == MemberStatus.FAILED);
    }

    @Test
    void joinedReplacementReclaimsFailedMembersName() {
        startCluster(2);
        SimulatedMember client = members.get("n0");
        members.get("n1").host.crash();
        advanceUntil(Duration.ofMinutes(1), () -> client.statuses().get("n1") == MemberStatus.FAILED);

        InetSocketAddress newAddress = new InetSocketAddress("10.0.9.9", 8301);
        join(client, new SimulatedMember(network, "n1", newAddress, keyring, settings -> settings, seed));

        assertThat(client.pool.members())
                .filteredOn(member -> member.name().equals("n1"))
                .singleElement()
                .satisfies(member -> {
                    assertThat(member.address()).isEqualTo(newAddress);
                    assertThat(member.status()).isEqualTo(MemberStatus.ALIVE);
                });
    }

    @Test
    void reconnectsToRestartedMember() {
        startCluster(5);
        members.get("n4").host.crash();
        Map<String, MemberStatus> expected = allAlive();
        expected.put("n4", MemberStatus.FAILED);
        advanceUntil(CONVERGENCE, () -> allSee(expected));
        start(4);
        advanceUntil(Duration.ofMinutes(20), () -> allSee(allAlive()));
    }

    @Test
    void forceLeavePropagatesToAllMembers() {
        makeBroadcastsReliable();
        startCluster(5);
        members.get("n4").host.crash();
        advanceUntil(CONVERGENCE, () -> members.get("n0").statuses().get("n4") == MemberStatus.FAILED);
        List<Outcome<Boolean>> outcomes = new ArrayList<>();
        members.get("n0").pool.forceLeave("n4", false).whenDone(outcomes::add);
        Map<String, MemberStatus> expected = allAlive();
        expected.put("n4", MemberStatus.LEFT);
        advanceUntil(CONVERGENCE, () -> allSee(expected));
        advanceUntil(Duration.ofSeconds(6), () -> !outcomes.isEmpty());
        assertThat(outcomes).containsExactly(new Outcome.Success<>(true));
        members.get("n1").pool.forceLeave("n4", true);
        expected.remove("n4");
        advanceUntil(CONVERGENCE, () -> allSee(expected));
    }

    @Test
    void aPartitionHealsWithoutAJoin() {
        startCluster(10);
        List<SimulatedMember> all = List.copyOf(members.values());
        for (SimulatedMember left : all.subList(0, 5)) {
            for (SimulatedMember right : all.subList(5, 10)) {
                network.cut(
                        left.host.address().getAddress(), right.host.address().getAddress());
                network.cut(
                        right.host.address().getAddress(), left.host.address().getAddress());
            }
        }
        advanceUntil(
                Duration.ofMinutes(3),
                () -> all.getFirst().statuses().values().stream()
                                .filter(MemberStatus.FAILED::equals)
                                .count()
                        == 5);
        members.get("n0").pool.event("left", new byte[] {1}, false);
        members.get("n9").pool.event("right", new byte[] {2}, false);
        // Gossip still goes to the failed members too, so the event may arrive only with a push/pull.
        advanceUntil(CONVERGENCE, () -> !members.get("n4").events.isEmpty());
        assertThat(members.get("n4").events).hasSize(1);
        network.heal();
        advanceUntil(Duration.ofMinutes(10), () -> allSee(allAlive()));
        advanceUntil(Duration.ofMinutes(5), () -> all.stream().allMatch(member -> member.events.size() == 2));
    }

    @Test
    void deliversEachEventOnceDespitePacketLoss() {
        startCluster(16);
        network.conditions(new SimulatedNetwork.Conditions(0.1, 0.1, Duration.ofMillis(1), Duration.ofMillis(30)));
        SplittableRandom random = new SplittableRandom(seed);
        int sent = 40;
        for (int event = 0; event < sent; event++) {
            List<Outcome<Void>> outcomes = new ArrayList<>();
            members.get("n" + random.nextInt(16))
                    .pool
                    .event("e" + event, new byte[] {(byte) event}, false)
                    .whenDone(outcomes::add);
            advance(Duration.ofMillis(random.nextInt(400)));
            assertThat(outcomes).containsExactly(Outcome.done());
        }
        advanceUntil(
                Duration.ofMinutes(5),
                () -> members.values().stream().allMatch(member -> member.events.size() == sent));
    }

    @Test
    void joiningMembersIgnoreOldEvents() {
        startCluster(3);
        members.get("n0").pool.event("old", new byte[0], false);
        advance(Duration.ofSeconds(2));
        SimulatedMember late = start(3);
        join(late, members.get("n0"));
        members.get("n1").pool.event("new", new byte[0], false);
        advanceUntil(CONVERGENCE, () -> late.events.size() == 1);
        advance(Duration.ofMinutes(1));
        assertThat(late.events.keySet()).allMatch(event -> event.startsWith("new@"));
    }

    @Test
    void keysAreRotatedEverywhere() throws KeyringException {
        String first = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";
        String second = "ZmVkY2JhOTg3NjU0MzIxMA==";
        for (int number = 0; number < 6; number++) {
            keyring = new Keyring(KeyringSetup.decode(first), List.of());
            SimulatedMember member = start(number);
            if (number > 0) {
                join(member, members.get("n0"));
            }
        }
        advanceUntil(Duration.ofMinutes(3), () -> allSee(allAlive()));
        SerfPool pool = members.get("n2").pool;
        awaitKeyringResult(() -> pool.installKey(second, 1));
        assertThat(awaitKeyringResult(() -> pool.listKeys(0)).keys()).isEqualTo(Map.of(first, 6, second, 6));
        awaitKeyringResult(() -> pool.useKey(second, 0));
        awaitKeyringResult(() -> pool.removeKey(first, 0));
        KeyringResult last = awaitKeyringResult(() -> pool.listKeys(5));
        assertThat(last.keys()).isEqualTo(Map.of(second, 6));
        assertThat(last.primaryKeys()).isEqualTo(Map.of(second, 6));
        advance(Duration.ofMinutes(1));
        assertThat(allSee(allAlive())).isTrue();
    }

    /** A gossiped query can miss a member, so retry as an operator would. */
    private KeyringResult awaitKeyringResult(Supplier<Reply<KeyringResult>> request) {
        for (int attempt = 0; ; attempt++) {
            List<Outcome<KeyringResult>> outcomes = new ArrayList<>();
            request.get().whenDone(outcomes::add);
            advanceUntil(Duration.ofSeconds(10), () -> !outcomes.isEmpty());
            KeyringResult response = ((Outcome.Success<KeyringResult>) outcomes.getFirst()).value();
            if (response.error().isEmpty() || attempt == 5) {
                assertThat(response.error()).isEmpty();
                return response;
            }
        }
    }

    @Test
    void memberWithDuplicateNameShutsDown() {
        startCluster(5);
        UnaryOperator<SerfSettings> voting = SettingsChanges.conflictResolution();
        SimulatedMember duplicate =
                new SimulatedMember(network, "n2", new InetSocketAddress("10.0.9.9", 8301), null, voting, seed + 77);
        duplicate.join(members.get("n0"), new ArrayList<>());
        advance(Duration.ofSeconds(30));
        assertThat(duplicate.host.isCrashed()).isTrue();
        assertThat(members.get("n0").statuses()).isEqualTo(allAlive());
    }

    @Test
    void acceptsNewAddressOnceOldRecordIsDead() {
        makeBroadcastsReliable();
        UnaryOperator<SerfSettings> withId = settings -> SerfSettings.of(
                settings.name(), Map.of("role", "node", "id", "some-id"), settings.tuning(), settings.logger());
        startCluster(4);
        SimulatedMember before =
                new SimulatedMember(network, "moved", new InetSocketAddress("10.0.9.1", 8301), null, withId, seed + 71);
        members.put("moved", before);
        join(before, members.get("n0"));
        advanceUntil(Duration.ofMinutes(1), () -> allSee(allAlive()));
        before.host.crash();
        SimulatedMember after =
                new SimulatedMember(network, "moved", new InetSocketAddress("10.0.9.2", 8301), null, withId, seed + 72);
        members.put("moved", after);
        join(after, members.get("n0"));
        advanceUntil(
                Duration.ofSeconds(15),
                () -> members.values().stream()
                        .allMatch(member -> member.pool.members().stream()
                                .anyMatch(each -> each.name().equals("moved")
                                        && each.status() == MemberStatus.ALIVE
                                        && each.address().equals(after.host.address()))));
    }

    @Test
    void tagUpdatesPropagate() {
        startCluster(6);
        List<Outcome<Void>> outcomes = new ArrayList<>();
        members.get("n2").pool.tags(Map.of("role", "consul", "dc", "dc1")).whenDone(outcomes::add);
        advanceUntil(
                Duration.ofMinutes(3),
                () -> members.values().stream()
                        .allMatch(member -> member.pool.members().stream()
                                .anyMatch(each -> each.name().equals("n2")
                                        && each.tag("role").equals("consul"))));
        advanceUntil(Duration.ofSeconds(10), () -> !outcomes.isEmpty());
        assertThat(outcomes).containsExactly(Outcome.done());
        assertThat(members.get("n0").memberEvents).contains("UPDATED n2");
        assertThat(members.get("n2").memberEvents).contains("UPDATED n2");
    }

    @Test
    void convergesAfterRandomFaults() {
        startCluster(12);
        SplittableRandom random = new SplittableRandom(seed + 5);
        int rounds = Integer.getInteger("praetor.rounds", 40);
        for (int round = 0; round < rounds; round++) {
            SimulatedMember member = members.get("n" + random.nextInt(12));
            switch (random.nextInt(6)) {
                case 0 -> member.host.pause();
                case 1, 2 -> members.values().forEach(each -> each.host.resume());
                case 3 -> {
                    if (!member.host.isCrashed() && !member.host.isPaused()) {
                        member.pool.event("storm" + round, new byte[0], false);
                    }
                }
                case 4 ->
                    network.conditions(new SimulatedNetwork.Conditions(
                            random.nextDouble() * 0.3, 0.05, Duration.ofMillis(1), Duration.ofMillis(40)));
                default -> {
                    if (!member.name.equals("n0") && !member.host.isPaused()) {
                        member.host.crash();
                        int number = Integer.parseInt(member.name.substring(1));
                        start(number).join(members.get("n0"), new ArrayList<>());
                    }
                }
            }
            advance(Duration.ofMillis(random.nextInt(5_000)));
        }
        members.values().forEach(each -> each.host.resume());
        network.conditions(SimulatedNetwork.Conditions.GOOD);
        advanceUntil(Duration.ofMinutes(30), () -> allSee(allAlive()));
    }
}
