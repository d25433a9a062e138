package dev.praetor.envoy.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.memory.Budget;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.Key;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MeterTest {

    private static final String ROUTES = "envoy.config.route.v3.RouteConfiguration";

    private static final class Constants {
        static final Message LARGE = Message.of("name", "x".repeat(2 << 20));
    }

    private static void assertExceeds(Supplier<?> computation) {
        assertThatThrownBy(() -> new Meter(1 << 20).run(computation))
                .isInstanceOf(MemoryLimitException.class)
                .hasMessageContaining("limit of 1 MiB");
    }

    @Test
    void stopsBuildingEncodingAndDecoding() {
        Message host = Message.of("routes", Collections.nCopies(1000, Message.of("name", "route")));
        Encoded small =
                Message.of("virtual_hosts", Collections.nCopies(20, host)).encode(ROUTES);

        assertExceeds(() -> Stream.generate(() -> Message.of("name", "route")).toList());
        assertExceeds(() ->
                Message.of("virtual_hosts", Collections.nCopies(1000, host)).encode(ROUTES));
        assertExceeds(small::decode);
    }

    @Test
    void discardsTheResultOfAComputationThatCaughtTheError() {
        assertExceeds(() -> {
            try {
                return Message.of("name", "x".repeat(2 << 20));
            } catch (MemoryLimitException e) {
                return Message.EMPTY;
            }
        });
    }

    @Test
    void letsAClassFinishItsInitialization() {
        assertExceeds(() -> Constants.LARGE);

        assertThat(Constants.LARGE.string("name")).hasSize(2 << 20);
    }

    @Test
    void anEvaluatorChargesTheElementsOfItsInputs() {
        record Names(int count) implements Key<List<String>> {}
        Evaluator evaluator = new Evaluator(
                key -> Collections.nCopies(((Names) key).count(), "web"), Budget.of(1 << 20, "the run", "read less"));

        assertThat(evaluator.get(new Names(10_000))).hasSize(10_000);
        assertThatThrownBy(() -> evaluator.get(new Names(10_001)))
                .hasMessage("the run exceeds the limit of 1 MiB; read less");
    }
}
