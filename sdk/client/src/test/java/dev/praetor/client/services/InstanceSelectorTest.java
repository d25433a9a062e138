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

    private InstanceSelector loads(Balancing strategy) {
        return new InstanceSelector(strategy, () -> now);
    }

    private static Map<Instance, Integer> counts(InstanceSelector loads, int picks) {
        Map<Instance, Integer> counts = new HashMap<>();
        for (int i = 0; i < picks; i++) {
            counts.merge(loads.choose(ALL).instance(), 1, Integer::sum);
        }
        return counts;
    }

    @Test
    @DisplayName("30,000 picks over 3 instances: 10,000 each with round robin")
    void roundRobinIsExactlyEven() {
        assertThat(counts(loads(Balancing.ROUND_ROBIN), 30_000)).isEqualTo(Map.of(A, 10_000, B, 10_000, C, 10_000));
    }

    @Test
    @DisplayName("30,000 picks over 3 instances: within 4% with random balancing")
    void randomIsRoughlyEven() {
        // Four standard deviations are 330 picks.
        assertThat(counts(loads(Balancing.RANDOM), 30_000).values())
                .hasSize(3)
                .allSatisfy(count -> assertThat(count).isCloseTo(10_000, within(400)));
    }

    @Test
    void randomIsProportionalToWeights() {
        Instance heavy = new Instance("d", "d", 1, Set.of(), Map.of(), 9);
        InstanceSelector loads = loads(Balancing.RANDOM);
        int heavyPicks = 0;
        for (int i = 0; i < 10_000; i++) {
            heavyPicks += loads.choose(List.of(A, heavy)).instance().equals(heavy) ? 1 : 0;
        }
        assertThat(heavyPicks).isCloseTo(9_000, within(150));
    }

    @Test
    @DisplayName("Least in flight gives an instance that hangs at most 2 of 100 calls")
    void leastInFlightAvoidsHungInstance() {
        InstanceSelector loads = loads(Balancing.LEAST_IN_FLIGHT);
        List<Pick> hanging = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            Pick pick = loads.choose(ALL).pick();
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
        InstanceSelector loads = loads(Balancing.LEAST_IN_FLIGHT);
        loads.choose(List.of(A)).pick();
        Instance tagged = new Instance(A.id(), A.host(), A.port(), Set.of("v2"), Map.of(), 1);
        assertThat(loads.choose(List.of(tagged)).count().inFlight())
                .as("with another tag")
                .isEqualTo(1);
        loads.choose(List.of(B));
        assertThat(loads.choose(List.of(A)).count().inFlight()).isZero();
    }

    @Test
    void unreachableInstanceIsSkippedUnlessAllAre() {
        InstanceSelector loads = loads(Balancing.ROUND_ROBIN);
        loads.choose(List.of(A, B)).pick().unreachable();
        assertThat(loads.choose(List.of(A, B)).instance()).isEqualTo(B);
        assertThat(loads.choose(List.of(A, B)).instance()).isEqualTo(B);
        loads.choose(List.of(A, B)).pick().unreachable();
        assertThat(both(loads)).containsExactlyInAnyOrder(A, B);
        now += TimeUnit.SECONDS.toNanos(10);
        assertThat(both(loads)).containsExactlyInAnyOrder(A, B);
    }

    private static List<Instance> both(InstanceSelector loads) {
        Instance first = loads.choose(List.of(A, B)).instance();
        return List.of(first, loads.choose(List.of(A, B)).instance());
    }
}
