package dev.praetor.migration.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SnapshotRetriesTest {

    private static final String UNAPPLIED = "Raft error when taking snapshot: cannot take snapshot now, wait until the"
            + " configuration entry at 41 has been applied (have applied 38)";

    private int writes;

    private String take(int neededWrites, String error) throws IOException {
        return SnapshotRetries.take(
                () -> {
                    if (writes < neededWrites) {
                        throw new IOException(error);
                    }
                    return "snapshot";
                },
                () -> ++writes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void writesOnlyUntilConsulCanTakeASnapshot(int neededWrites) throws IOException {
        assertThat(take(neededWrites, UNAPPLIED)).isEqualTo("snapshot");
        assertThat(writes).isEqualTo(neededWrites);
    }

    @Test
    void anotherErrorCausesNoWrite() {
        assertThatIOException().isThrownBy(() -> take(1, "Permission denied")).withMessage("Permission denied");
        assertThat(writes).isZero();
    }

    @Test
    void givesUpWithConsulsError() {
        assertThatIOException().isThrownBy(() -> take(100, UNAPPLIED)).withMessage(UNAPPLIED);
        assertThat(writes).isEqualTo(8);
    }
}
