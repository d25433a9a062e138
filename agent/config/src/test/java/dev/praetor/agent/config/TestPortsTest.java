package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.build.Ports;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The ports that tests allocate must not collide with each other, or with those that an agent assigns by default. */
class TestPortsTest {

    @Test
    void noProcessGetsAnothersPortOrThatOfASidecarOrExposedCheck() {
        List<Integer> all = IntStream.range(0, Ports.RANGES)
                .mapToObj(Ports::range)
                .flatMap(List::stream)
                .toList();

        assertThat(all)
                .doesNotHaveDuplicates()
                .noneMatch(port -> port >= MeshKeys.SIDECAR_MIN_PORT.defaultValue()
                        && port <= MeshKeys.SIDECAR_MAX_PORT.defaultValue())
                .noneMatch(port -> port >= MeshKeys.EXPOSE_MIN_PORT.defaultValue()
                        && port <= MeshKeys.EXPOSE_MAX_PORT.defaultValue());
        assertThat(Set.copyOf(all).containsAll(Ports.free(3))).isTrue();
    }
}
