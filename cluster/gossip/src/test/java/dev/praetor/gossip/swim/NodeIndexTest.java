package dev.praetor.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class NodeIndexTest {

    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.ofLiteral("10.0.0.1"), 8301);

    @Test
    void behavesLikeALinkedHashMap() {
        SplittableRandom random = new SplittableRandom(Seed.VALUE);
        NodeIndex index = new NodeIndex();
        Map<String, NodeRecord> oracle = new LinkedHashMap<>();

        for (int step = 1; step <= 20_000; step++) {
            String name = "n" + random.nextInt(3_000);
            assertThat(index.get(name)).isSameAs(oracle.get(name));
            if (!oracle.containsKey(name)) {
                NodeRecord node = new NodeRecord(name, ADDRESS, PoolContext.VERSIONS, step);
                index.add(node);
                oracle.put(name, node);
            }
            if (step % 1_000 == 0) {
                int divisor = random.nextInt(1, 8);
                Predicate<NodeRecord> expired = node -> node.changedNanos() % divisor == 0;
                index.removeIf(expired);
                oracle.values().removeIf(expired);
                assertThat(index.inInsertionOrder()).containsExactlyElementsOf(oracle.values());
            }
        }
    }
}
