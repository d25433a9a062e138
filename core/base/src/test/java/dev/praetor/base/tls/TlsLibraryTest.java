package dev.praetor.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class TlsLibraryTest {

    /** Otherwise listeners would silently fall back to the JDK and the BoringSSL tests would be skipped. */
    @Test
    @EnabledOnOs(
            value = OS.LINUX,
            architectures = {"amd64", "aarch64"})
    void loadsBoringSslOnLinux() {
        assertThat(TlsLibrary.fastest()).isEqualTo(TlsLibrary.BORINGSSL);
    }
}
