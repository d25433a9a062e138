package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Method;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CallBodiesTest {

    private static final Duration WAIT = Duration.ofSeconds(17);

    @Test
    void replacesTheWaitTimeOfEveryKindOfBlockingQuery() {
        assertThat(AllMethods.list())
                .filteredOn(method -> method.routing().options() != null)
                .isNotEmpty()
                .allSatisfy(method ->
                        assertThat(replacedWait(method)).as(method.name()).isEqualTo(WAIT));
    }

    private static <Q> Duration replacedWait(Method<Q, ?> method) {
        Q request = CallBodies.withWait(method.requestCodec().zero(), method.requestCodec(), WAIT);
        return method.routing().optionsOf(request).maxQueryTime();
    }
}
