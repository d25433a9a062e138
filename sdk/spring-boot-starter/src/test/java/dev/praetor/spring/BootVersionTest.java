package dev.praetor.spring;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BootVersionTest {

    @ParameterizedTest
    @ValueSource(strings = {"2.7.18", "2.3.12.RELEASE", "3.0.0", "3.4.13"})
    void rejectsOlderVersions(String version) {
        assertThatIllegalStateException()
                .isThrownBy(() -> BootVersion.requireSupported(version))
                .withMessageContainingAll("requires Spring Boot 3.5 or later", version);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"3.5.0", "3.10.1", "4.0.0-M1", "4.2.0", "unknown"})
    void acceptsOthers(String version) {
        assertThatNoException().isThrownBy(() -> BootVersion.requireSupported(version));
    }
}
