package dev.praetor.server.endpoint.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.query.QueryFailoverOptions;
import dev.praetor.model.query.QueryFailoverTarget;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailoverPlanTest {

    private static final List<String> OTHERS = List.of("near", "middle", "far");

    private static QueryFailoverTarget datacenter(String name) {
        return new QueryFailoverTarget("", name);
    }

    private static QueryFailoverTarget peer(String name) {
        return new QueryFailoverTarget(name, "");
    }

    @Test
    void triesNearestDatacentersBeforeListedOnes() {
        assertThat(FailoverPlan.of(new QueryFailoverOptions(2, List.of("far", "near", "unknown"), null), OTHERS))
                .containsExactly(datacenter("near"), datacenter("middle"), datacenter("far"));
        assertThat(FailoverPlan.of(new QueryFailoverOptions(9, null, null), OTHERS))
                .hasSize(3);
        assertThat(FailoverPlan.of(new QueryFailoverOptions(0, null, null), OTHERS))
                .isEmpty();
    }

    @Test
    void keepsTargetOrderAndSkipsInvalidTargets() {
        QueryFailoverOptions options = new QueryFailoverOptions(
                0,
                null,
                List.of(
                        peer("p"),
                        datacenter("far"),
                        datacenter(""),
                        new QueryFailoverTarget("p", "unknown"),
                        datacenter("near")));
        assertThat(FailoverPlan.of(options, OTHERS)).containsExactly(peer("p"), datacenter("far"), datacenter("near"));
    }

    @Test
    void limitsTheNumberOfTargets() {
        QueryFailoverOptions options = new QueryFailoverOptions(0, null, Collections.nCopies(100_000, peer("p")));
        assertThat(FailoverPlan.of(options, OTHERS)).hasSize(100);
    }
}
