package dev.praetor.agent.client.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServerCandidatesTest {

    private final ServerCandidates candidates = new ServerCandidates(new Random(Seed.VALUE));

    private static List<InetSocketAddress> ports(int from, int to) {
        return IntStream.range(from, to).mapToObj(InetSocketAddress::new).toList();
    }

    private List<InetSocketAddress> take(int count) {
        return Stream.generate(() -> candidates.next(Set.of())).limit(count).toList();
    }

    @Test
    void hasNoAddressAtFirst() {
        assertThat(candidates.next(Set.of())).isNull();
    }

    @Test
    void loadBalancerIsTriedAfterEachLearnedAddressAndFirstOnceItHasWorked() {
        InetSocketAddress balancer = new InetSocketAddress(100);
        candidates.setLearned(ports(1, 4));
        candidates.addConfigured(List.of(balancer));
        List<InetSocketAddress> tried = take(6);
        assertThat(List.of(tried.get(0), tried.get(2), tried.get(4))).containsExactlyInAnyOrderElementsOf(ports(1, 4));
        assertThat(List.of(tried.get(1), tried.get(3), tried.get(5))).containsOnly(balancer);
        candidates.worked(balancer);
        assertThat(candidates.next(Set.of())).isEqualTo(balancer);
    }

    @Test
    void attemptsOverlapOnlyIfARoundWouldTakeTooLong() {
        candidates.setLearned(ports(1, 4));
        assertThat(candidates.stagger(HeartbeatTimings.DEFAULT)).isGreaterThan(HeartbeatTimings.DEFAULT.patience());
        candidates.addConfigured(ports(4, 7));
        assertThat(candidates.stagger(HeartbeatTimings.DEFAULT)).hasMillis(1125);
        candidates.addConfigured(ports(4, 68));
        assertThat(candidates.stagger(HeartbeatTimings.DEFAULT)).hasMillis(200);
    }

    @Test
    void serverThatWorkedIsTriedLastOnceItFails() {
        candidates.setLearned(ports(1, 4));
        candidates.worked(new InetSocketAddress(2));
        assertThat(take(3)).doesNotHaveDuplicates().endsWith(new InetSocketAddress(2));
    }

    @Test
    void forgetsRemovedServersAndTheOldestConfiguredAddresses() {
        int max = ServerCandidates.MAX_CONFIGURED;
        candidates.addConfigured(ports(0, max));
        candidates.addConfigured(ports(0, 1));
        candidates.addConfigured(ports(max, max + 1));
        assertThat(take(max)).doesNotHaveDuplicates().containsAll(ports(0, 1)).doesNotContainAnyElementsOf(ports(1, 2));
        candidates.setLearned(ports(1, 4));
        candidates.setLearned(ports(3, 5));
        assertThat(candidates.learned()).containsExactlyInAnyOrderElementsOf(ports(3, 5));
    }
}
