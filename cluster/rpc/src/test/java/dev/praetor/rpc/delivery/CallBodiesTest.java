package dev.praetor.rpc.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.wire.Codec;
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

    @Test
    void everyBlockingQueryCanBeRepeatedWithAShorterWait() {
        assertThat(AllMethods.list())
                .filteredOn(method -> method.routing().options() != null)
                .isNotEmpty()
                .allSatisfy(CallBodiesTest::assertWaitIsReplaced);
    }

    private static <Q> void assertWaitIsReplaced(Method<Q, ?> method) {
        Codec<Q> codec = method.requestCodec();
        Q original = CallBodies.withWait(codec.zero(), codec, Duration.ofMinutes(5));
        Q repeated = CallBodies.withWait(original, codec, Duration.ofSeconds(3));

        assertThat(method.routing().optionsOf(repeated).maxQueryTime())
                .as(method.name())
                .isEqualTo(Duration.ofSeconds(3));
        assertThat(CallBodies.withWait(repeated, codec, Duration.ofMinutes(5))).isEqualTo(original);
    }
}
