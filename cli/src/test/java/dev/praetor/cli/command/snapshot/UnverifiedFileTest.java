package dev.praetor.cli.command.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnverifiedFileTest {

    @Test
    void doesNotReplaceASpecialFile(@TempDir Path directory) throws IOException {
        Path socket = directory.resolve("s");
        try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                UnverifiedFile file = new UnverifiedFile(socket.toString())) {
            listener.bind(UnixDomainSocketAddress.of(socket));
            file.write(1);

            assertThatThrownBy(file::commit).hasMessageEndingWith(socket + ": not a regular file");
        }
        assertThat(Files.isRegularFile(socket)).isFalse();
        assertThat(directory.toFile().list()).containsExactly("s");
    }
}
