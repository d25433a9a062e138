package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node IDs derived from the host ID, as in Consul. */
class HostIdTest {

    @TempDir
    Path root;

    private void write(String file, String text) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    @Test
    void prefersTheHardwareIdToTheMachineId() throws IOException {
        write("etc/machine-id", "0123456789abcdef0123456789abcdef\n");
        assertThat(HostId.of(root)).isEqualTo("60707c5c-93a3-5790-6fe1-18861b0fb271");
        write("sys/class/dmi/id/product_uuid", "01234567-89AB-CDEF-0123-456789ABCDEF\n");
        assertThat(HostId.of(root)).isEqualTo("60707c5c-93a3-5790-6fe1-18861b0fb271");
    }

    @Test
    void isRandomWithoutAMachineId() {
        assertThat(HostId.of(root)).hasSize(36).isNotEqualTo(HostId.of(root));
    }
}
