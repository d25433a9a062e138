package dev.praetor.base.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class FileAccessTest {

    @Test
    void anotherGroupIsTreatedLikeOtherUsers() {
        assertThat(new FileAccess(0640, 4).modeForAnotherGroup()).isEqualTo(0600);
        assertThat(new FileAccess(0664, 4).modeForAnotherGroup()).isEqualTo(0644);
    }

    @Test
    void deviceDoesNotPassOnItsMode() {
        assertThat(FileAccess.of(Path.of("/dev/null"))).isEmpty();
    }
}
