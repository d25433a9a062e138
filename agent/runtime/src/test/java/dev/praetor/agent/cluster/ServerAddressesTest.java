package dev.praetor.agent.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.base.go.GoAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerAddressesTest {

    static final NetworkConfig.Ports PORTS = new NetworkConfig.Ports(8500, -1, -1, -1, 8600, 8301, 8302, 8300);

    @TempDir
    private Path directory;

    private ServerAddresses addresses() {
        return new ServerAddresses(PORTS, directory.resolve("servers"));
    }

    @Test
    void usesTheServerPortByDefaultAndInsteadOfTheGossipPort() {
        ServerAddresses.Resolved resolved =
                addresses().resolve(List.of("10.0.0.1", "10.0.0.2:8301", "10.0.0.3:9000", "::1", "10.0.0.4:x"));
        assertThat(resolved.addresses())
                .map(GoAddress::text)
                .containsExactly("10.0.0.1:8300", "10.0.0.2:8300", "10.0.0.3:9000", "[::1]:8300");
        assertThat(resolved.errors()).singleElement().asString().startsWith("Failed to resolve 10.0.0.4:x");
    }

    @Test
    void loadsWhatItStored() {
        assertThat(addresses().load()).isEmpty();
        List<InetSocketAddress> servers =
                List.of(new InetSocketAddress("10.0.0.1", 8301), new InetSocketAddress("fd00::1", 8300));
        addresses().store(servers);
        assertThat(addresses().load()).isEqualTo(servers);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void skipsDamagedLinesOfAnEditedFile(String charset) throws IOException {
        String text = "\uFEFF10.0.0.1:8300\r\n\r\n# note\r\nhost:8300\r\n10.0.0.9\r\n[::1\r\n  10.0.0.2:8300\t";
        Files.writeString(directory.resolve("servers"), text, Charset.forName(charset));
        assertThat(addresses().load()).map(GoAddress::text).containsExactly("10.0.0.1:8300", "10.0.0.2:8300");
    }
}
