package dev.praetor.agent.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.template.InterfaceAddress;
import dev.praetor.agent.config.template.InterfaceFlag;
import dev.praetor.agent.config.template.IpPrefix;
import dev.praetor.agent.config.template.LocalHost;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.gossip.cluster.EnrollmentTag;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.server.join.NodeCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent has joined as {@code web} from 10.0.0.2. */
class EnrolledIdentityTest {

    private static final String RENAMED = "alive: web 10.0.0.2:8301\nalive: prod 10.0.0.2:8301\n";

    @TempDir
    private Path directory;

    private CredentialFiles files;
    private String addresses = "10.0.0.2";

    @BeforeEach
    void join() throws IOException {
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        Instant now = Instant.now();
        String chain = NodeCertificates.issue(
                NodeCertificates.newAuthority("dc1", "consul", Duration.ofDays(1), now),
                new EnrolledNode("web", "id", false, 8501, 1),
                key.publicKey(),
                List.of(GoAddress.of("10.0.0.2"), GoAddress.of("172.17.0.1")),
                now);
        files = new CredentialFiles(directory);
        files.writeCredentials(chain, key);
    }

    @Test
    void keepsTheEnrolledNameWhenTheHostNameChanges() throws ConfigException {
        RuntimeConfig config = load("prod", "");

        assertThat(config.node().name()).isEqualTo("web");
        assertThat(config.warnings()).isEmpty();
        assertThat(CredentialFiles.enrollment(config)).isEqualTo(new EnrollmentTag("id", false));
    }

    @Test
    void warnsThatANewNodeNameIsIgnored() throws ConfigException {
        RuntimeConfig config = load("web", "node_name = \"prod\"");

        assertThat(config.node().name()).isEqualTo("web");
        assertThat(config.warnings()).singleElement().asString().startsWith("node_name \"prod\" is ignored");
    }

    @ParameterizedTest
    @CsvSource({
        "alive: prod 10.0.0.2:8301, '', prod",
        "alive: prod 10.0.0.2:8301;leave, '', prod",
        "alive: web 10.0.0.7:8301;alive: prod 10.0.0.7:8301, '', prod",
        "alive: prod 10.0.0.7:8301, node_name = \"prod\", prod",
        "alive: web 10.0.0.2:8301;alive: prod 10.0.0.7:8301, '', web",
        "alive: prod 10.0.0.2:8301, gossip_lan { enabled = false }, web"
    })
    void upgradeKeepsTheNameThatTheAgentIsAMemberUnder(String lines, String settings, String expected)
            throws IOException, ConfigException {
        writeSnapshot(lines.replace(';', '\n') + "\n");

        assertThat(load("prod", settings).node().name()).isEqualTo(expected);
    }

    @Test
    void renamedAgentKeepsItsNameUntilTheEnrolledOneIsConfigured() throws IOException, ConfigException {
        writeSnapshot(RENAMED);
        EnrolledIdentity.store(files, load("prod", "").node().name());
        RuntimeConfig config = load("third", "");

        assertThat(config.node().name()).isEqualTo("prod");
        assertThat(config.warnings()).singleElement().asString().contains("ACL token are for \"web\"");
        assertThat(CredentialFiles.enrollment(config)).isEqualTo(new EnrollmentTag("id", true));
        assertThat(load("third", "node_name = \"web\"").node().name()).isEqualTo("web");
    }

    @Test
    void doesNotBecomeTheFormerMemberWhoseHostNameAndAddressItGets() throws IOException, ConfigException {
        EnrolledIdentity.store(files, "web");
        writeSnapshot(RENAMED);

        assertThat(load("prod", "").node().name()).isEqualTo("web");
    }

    @ParameterizedTest
    @CsvSource({
        "172.17.0.1 10.0.0.2, 10.0.0.2",
        "10.0.0.1 10.0.0.2, 10.0.0.2",
        "172.17.0.1 10.0.0.9, 10.0.0.9",
        "192.168.0.5, 192.168.0.5"
    })
    void previousAddressDecidesAmongSeveral(String present, String expected) throws ConfigException {
        addresses = present;

        assertThat(load("web", "").network().advertise()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"172.17.0.1 192.168.0.5", "10.0.0.8 10.0.0.9"})
    void doesNotGuessAnAddress(String present) {
        addresses = present;

        assertThatThrownBy(() -> load("web", "")).hasMessageStartingWith("Multiple private IPv4 addresses");
    }

    @Test
    void manualSetupFollowsItsMachine() throws ConfigException {
        String manual = "enrollment { directory = \"\" }";
        assertThat(load("prod", manual).node().name()).isEqualTo("prod");

        addresses = "172.17.0.1 10.0.0.2";
        assertThatThrownBy(() -> load("prod", manual)).hasMessageStartingWith("Multiple private IPv4 addresses");
    }

    private void writeSnapshot(String text) throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve("serf")).resolve("local.snapshot"), text);
    }

    private RuntimeConfig load(String hostName, String settings) throws ConfigException {
        Map<String, Object> joined = Map.of(
                "data_dir", directory.toString(),
                "retry_join", List.of("10.0.0.1"),
                "enrollment", Map.of("directory", directory.toString()));
        List<InterfaceAddress> interfaces = Stream.of(addresses.split(" ", -1))
                .map(each ->
                        new InterfaceAddress("eth0", Set.of(InterfaceFlag.UP), IpPrefix.of(GoAddress.of(each), 24)))
                .toList();
        return ConfigLoader.load(
                new ConfigSources(false, Map.of(), joined, List.of(), "", List.of(settings), List.of(), hostName),
                new HostAddresses(new LocalHost(interfaces, "eth0")),
                null,
                new EnrolledIdentity());
    }
}
