package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.client.PraetorClient;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Java client over Unix sockets, and over HTTPS with certificates from {@code praetor tls}. */
@Tag("slow")
final class ClientTransportsTest {

    @TempDir
    private Path directory;

    private static void assertWritesAndReads(PraetorClient.Builder builder) {
        try (PraetorClient client = builder.build()) {
            client.keys().put("colour", "blue");
            assertThat(client.keys().watch("colour").current()).contains("blue");
            assertThat(client.status().reachable()).isTrue();
        }
    }

    @Test
    void unixSocket() {
        String socket = "unix://" + directory.resolve("http.sock");
        String addresses = "addresses { http = \"127.0.0.1 " + socket + "\" }";
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-hcl", addresses))) {
            assertWritesAndReads(PraetorClient.builder().addresses(socket));
            assertThat(agent.get("/v1/kv/colour?raw").body()).isEqualTo("blue");
        }
    }

    @Test
    void httpsWithCertificatesFromTheCli() throws IOException, InterruptedException {
        ExternalProgram.run(directory, Map.of(), Executable.path(), "tls", "ca", "create");
        ExternalProgram.run(
                directory,
                Map.of(),
                Executable.path(),
                "tls",
                "cert",
                "create",
                "-server",
                "-additional-ipaddress",
                "127.0.0.1",
                "-additional-dnsname",
                "consul_server");
        ExternalProgram.run(directory, Map.of(), Executable.path(), "tls", "cert", "create", "-client");
        int port = Ports.free(1).get(0);
        String settings = """
            ports { https = %d }
            tls { https { ca_file = "%s", cert_file = "%s", key_file = "%s", verify_incoming = true } }
            """.formatted(
                        port,
                        directory.resolve("consul-agent-ca.pem"),
                        directory.resolve("dc1-server-consul-0.pem"),
                        directory.resolve("dc1-server-consul-0-key.pem"));
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-hcl", settings))) {
            assertWritesAndReads(PraetorClient.builder()
                    .addresses("https://127.0.0.1:" + port)
                    .tls(
                            directory.resolve("consul-agent-ca.pem"),
                            directory.resolve("dc1-client-consul-0.pem"),
                            directory.resolve("dc1-client-consul-0-key.pem")));
            assertThat(agent.get("/v1/kv/colour?raw").body()).isEqualTo("blue");
            assertThat(writeFromAnotherJvm(
                            "consul_server:" + agent.httpPort(),
                            "https://consul_server:" + port,
                            "https://other_server:" + port))
                    .containsExactly("written", "written", "failed");
            assertThat(agent.get("/v1/kv/address?raw").body()).isEqualTo("https://consul_server:" + port);
        }
    }

    /**
     * Writes from a JVM that resolves two host names with underscores to 127.0.0.1. Uses Java 17 if it is installed.
     */
    private List<String> writeFromAnotherJvm(String... addresses) throws IOException {
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 consul_server other_server\n");
        Files.writeString(directory.resolve("Write.java"), """
            import dev.praetor.client.*;
            import java.nio.file.Path;
            import java.time.Duration;

            public class Write {
                public static void main(String[] addresses) {
                    for (String address : addresses) {
                        try (PraetorClient client = PraetorClient.builder()
                                .addresses(address)
                                .timeout(Duration.ofSeconds(60))
                                .tls(Path.of("consul-agent-ca.pem"), Path.of("dc1-client-consul-0.pem"),
                                        Path.of("dc1-client-consul-0-key.pem"))
                                .build()) {
                            client.keys().put("address", address);
                            System.out.println("written");
                        } catch (RefusedException failed) {
                            System.out.println("failed");
                        }
                    }
                }
            }
            """);
        Path home = OlderJavaTest.java17Homes().stream().findFirst().orElse(Path.of(System.getProperty("java.home")));
        List<String> command = new ArrayList<>(List.of(
                home.resolve("bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Djdk.net.hosts.file=hosts",
                "-cp",
                OlderJavaTest.jar(PraetorClient.class),
                "Write.java"));
        command.addAll(List.of(addresses));
        return ExternalProgram.run(directory, Map.of(), command.toArray(String[]::new))
                .lines()
                .toList();
    }
}
