package dev.praetor.state.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Machine;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TagCountsTest {

    @Test
    void behavesLikeATreeMapAndKeepsOldVersions() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        List<String> names = List.of("", "a", "ab", "A", "\0", "\u00e9", "\uffee", "\ud83d\ude00");
        TreeMap<String, Integer> expected = new TreeMap<>();
        TagCounts counts = TagCounts.EMPTY;
        for (int round = 0; round < 1_000; round++) {
            List<String> tags = random.ints(random.nextInt(4), 0, names.size())
                    .mapToObj(names::get)
                    .toList();
            int change = random.nextBoolean() ? 1 : -1;
            TagCounts next = counts.plus(tags, change);

            assertThat(List.copyOf(counts.entrySet())).as("seed %d", seed).isEqualTo(List.copyOf(expected.entrySet()));
            tags.forEach(tag -> expected.merge(
                    tag, change, (left, right) -> left + right == 0 ? null : Integer.valueOf(left + right)));
            counts = next;
        }
        assertThat(List.copyOf(TagCounts.of(expected).entrySet())).isEqualTo(List.copyOf(counts.entrySet()));
    }

    /** A copy of all tags for each removed instance would be 500 million entries in one change set. */
    @Test
    void removesANodeWhoseInstancesHaveManyDistinctTags() {
        Machine machine = new Machine();
        for (int number = 0; number < 10_000; number++) {
            String id = "web" + number;
            List<String> tags =
                    IntStream.range(0, 10).mapToObj(tag -> id + "-" + tag).toList();
            machine.apply(
                    MessageType.REGISTER,
                    Machine.node("alpha")
                            .service(Machine.service(id, "web").tags(tags).build())
                            .build());
        }
        assertThat(machine.snapshot()
                        .table(CatalogTables.SERVICE_NAMES)
                        .rows()
                        .first()
                        .tags())
                .hasSize(100_000);

        machine.apply(MessageType.DEREGISTER, new DeregisterRequest("dc1", "alpha", "", "", "", new WriteRequest("")));

        assertThat(machine.snapshot().table(CatalogTables.SERVICE_NAMES).rows().size())
                .isZero();
    }
}
