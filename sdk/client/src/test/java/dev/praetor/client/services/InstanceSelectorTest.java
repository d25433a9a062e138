package dev.praetor.client.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.praetor.client.Balancing;
import dev.praetor.client.Instance;
import dev.praetor.client.Pick;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests instance selection by strategy, calls in flight and failures. */
final class InstanceSelectorTest {

    private static final Instance A = Instance.at("a", 1);
    private static final Instance B = Instance.at("b", 1);
    private static final Instance C = Instance.at("c", 1);
    private static final List<Instance> ALL = List.of(A, B, C);

    private long now;

    private InstanceSelector newSelector(Balancing strategy) {
        return new InstanceSelector(strategy, () -> now);
    }

    private static Map<Instance, Integer> counts(InstanceSelector selector, int picks) {
        Map<Instance, Integer> counts = new HashMap<>();
        for (int i = 0; i < picks; i++) {
            counts.merge(selector.choose(ALL).instance(), 1, Integer::sum);
        }
        return counts;
    }

    @Test
    @DisplayName("30,000 picks over 3 instances: 10,000 each with round robin")
    void roundRobinIsExactlyEven() {
        assertThat(counts(newSelector(Balancing.ROUND_ROBIN), 30_000))
                .isEqualTo(Map.of(A, 10_000, B, 10_000, C, 10_000));
    }

    @Test
    @DisplayName("30,000 picks over 3 instances: within 4% with random balancing")
    void randomIsRoughlyEven() {
        // Four standard deviations are 330 picks.
        assertThat(counts(newSelector(Balancing.RANDOM), 30_000).values())
                .hasSize(3)
                .allSatisfy(count -> assertThat(count).isCloseTo(10_000, within(400)));
    }

    @Test
    void randomIsProportionalToWeights() {
        Instance heavy = new Instance("d", "d", 1, Set.of(), Map.of(), 9);
        InstanceSelector selector = newSelector(Balancing.RANDOM);
        int heavyPicks = 0;
        for (int i = 0; i < 10_000; i++) {
            heavyPicks += selector.choose(List.of(A, heavy)).instance().equals(heavy) ? 1 : 0;
        }
        assertThat(heavyPicks).isCloseTo(9_000, within(150));
    }

    @Test
    @DisplayName("Least in flight gives an instance that hangs at most 2 of 100 calls")
    void leastInFlightAvoidsHungInstance() {
        InstanceSelector selector = newSelector(Balancing.LEAST_IN_FLIGHT);
        List<Pick> hanging = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            Pick pick = selector.choose(ALL).pick();
            if (pick.instance().equals(B)) {
                hanging.add(pick);
            } else {
                pick.close();
            }
        }
        assertThat(hanging).hasSizeBetween(1, 2);
    }

    @Test
    @DisplayName("An instance that left and returned starts at 0")
    void returningInstanceStartsAtZero() {
        InstanceSelector selector = newSelector(Balancing.LEAST_IN_FLIGHT);
        selector.choose(List.of(A)).pick();
        Instance tagged = new Instance(A.id(), A.host(), A.port(), Set.of("v2"), Map.of(), 1);
        assertThat(selector.choose(List.of(tagged)).stats().inFlight())
                .as("with another tag")
                .isEqualTo(1);
        selector.choose(List.of(B));
        assertThat(selector.choose(List.of(A)).stats().inFlight()).isZero();
    }

    @Test
    void unreachableInstanceIsSkippedUnlessAllAre() {
        InstanceSelector selector = newSelector(Balancing.ROUND_ROBIN);
        selector.choose(List.of(A, B)).pick().unreachable();
        assertThat(selector.choose(List.of(A, B)).instance()).isEqualTo(B);
        assertThat(selector.choose(List.of(A, B)).instance()).isEqualTo(B);
        selector.choose(List.of(A, B)).pick().unreachable();
        assertThat(chooseTwice(selector)).containsExactlyInAnyOrder(A, B);
        now += TimeUnit.SECONDS.toNanos(10);
        assertThat(chooseTwice(selector)).containsExactlyInAnyOrder(A, B);
    }

    private static List<Instance> chooseTwice(InstanceSelector selector) {
        Instance first = selector.choose(List.of(A, B)).instance();
        return List.of(first, selector.choose(List.of(A, B)).instance());
    }
}
