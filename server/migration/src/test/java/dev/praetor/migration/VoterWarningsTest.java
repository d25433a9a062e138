package dev.praetor.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class VoterWarningsTest {
    @Test
    void namesOnlyTheServersWithoutAVote() {
        assertThat(VoterWarnings.of(Map.of("1", "c1", "2", "c2"), Set.of("1")))
                .singleElement()
                .asString()
                .contains("c2 is not a voter", "restart it");
    }
}
