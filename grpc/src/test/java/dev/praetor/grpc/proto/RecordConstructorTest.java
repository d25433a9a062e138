package dev.praetor.grpc.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordConstructorTest {

    private record Sample(int count, String name) {
        Sample {
            if (count == -1) {
                throw new IllegalArgumentException("negative count");
            }
            if (count == -2) {
                throw new StackOverflowError("too deep");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, RecordConstructor.CALLS_BEFORE_HANDLE + 1})
    void resultsAndErrorsDoNotDependOnEarlierCalls(int earlierCalls) throws NoSuchMethodException {
        RecordConstructor constructor = new RecordConstructor(Sample.class, new Class<?>[] {int.class, String.class});
        for (int call = 0; call < earlierCalls; call++) {
            assertThat(constructor.create(new Object[] {call, "web"})).isEqualTo(new Sample(call, "web"));
        }

        assertThat(constructor.create(new Object[] {7, null})).isEqualTo(new Sample(7, null));
        assertThatThrownBy(() -> constructor.create(new Object[] {-1, ""}))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Sample")
                .cause()
                .hasMessage("negative count");
        assertThatThrownBy(() -> constructor.create(new Object[] {-2, ""})).isInstanceOf(StackOverflowError.class);
    }
}
