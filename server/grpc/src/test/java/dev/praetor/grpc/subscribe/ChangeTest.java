package dev.praetor.grpc.subscribe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ChangeTest {

    private static final long SEED = Seed.VALUE;

    private static CheckServiceNode instance(String id, int port) {
        return new CheckServiceNode(
                new NodeBuilder().node("n" + id.charAt(0)).build(),
                new NodeServiceBuilder().id(id).port(port).build(),
                List.of());
    }

    @Test
    void containsOnlyDifferences() {
        List<CheckServiceNode> before = List.of(instance("a", 1), instance("b", 1), instance("c", 1), instance("d", 1));
        List<CheckServiceNode> after = List.of(instance("a", 1), instance("b", 2), instance("bb", 1), instance("d", 1));
        assertThat(Change.between(before, after))
                .containsExactly(
                        new Change(instance("c", 1), true),
                        new Change(instance("b", 2), false),
                        new Change(instance("bb", 1), false));
        assertThat(Change.between(before, before)).isEmpty();
    }

    /** Applying the changes to the old list must yield the new list. */
    @Test
    void applyingChangesYieldsTheNewList() {
        SplittableRandom random = new SplittableRandom(SEED);
        List<CheckServiceNode> before = List.of();
        for (int round = 0; round < 5000; round++) {
            Map<String, CheckServiceNode> present = new TreeMap<>();
            for (int count = random.nextInt(8); count > 0; count--) {
                String id = Character.toString('a' + random.nextInt(8));
                present.put(id, instance(id, random.nextInt(2)));
            }
            List<CheckServiceNode> after = List.copyOf(present.values());
            Map<String, CheckServiceNode> known = new TreeMap<>();
            before.forEach(each -> known.put(each.service().id(), each));
            for (Change change : Change.between(before, after)) {
                String id = change.instance().service().id();
                if (change.removed()) {
                    assertThat(known.remove(id)).isNotNull();
                } else {
                    known.put(id, change.instance());
                }
            }
            assertThat(new ArrayList<>(known.values()))
                    .as("seed %s, round %s", SEED, round)
                    .isEqualTo(after);
            before = after;
        }
    }
}
