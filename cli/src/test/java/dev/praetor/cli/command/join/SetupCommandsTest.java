package dev.praetor.cli.command.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TrustAll;
import dev.praetor.build.FileSyncs;
import dev.praetor.cli.fixture.Run;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.JoinToken;
import dev.praetor.server.join.NodeCertificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SetupCommandsTest {

    @TempDir
    private Path directory;

    private Run run(String command, String... arguments) {
        List<String> line = new ArrayList<>(List.of(command, "-config-dir", directory.toString(), "-bind=127.0.0.1"));
        line.addAll(List.of(arguments));
        return Run.of("127.0.0.1:1", line.toArray(String[]::new));
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> directory.relativize(file).toString())
                    .toList();
        }
    }

    private RuntimeConfig load() throws ConfigException {
        return ConfigLoader.load(
                new ConfigSources(
                        false, Map.of(), Map.of(), List.of(directory.toString()), "", List.of(), List.of(), "host"),
                HostAddresses.ofThisMachine());
    }

    private static String token(String address, String caHash) {
        return new JoinToken(false, "dc1", "consul", List.of(address), caHash, "cd".repeat(32)).encode();
    }

    @Test
    void initKeepsTheSettingsAndAddsASecureConfiguration() throws Exception {
        Files.writeString(
                directory.resolve("a.hcl"), "datacenter = \"west\"\nports { https = 9501 }\nlog_level = \"warn\"");
        Run init = run("init", "-node=s1");
        assertThat(init.code()).as(init.error()).isZero();

        RuntimeConfig config = load();
        assertThat(config.warnings()).isEmpty();
        assertThat(config.node().name()).isEqualTo("s1");
        assertThat(config.node().server()).isTrue();
        assertThat(config.node().bootstrap())
                .as("a server that loses its data must not start a second cluster")
                .isFalse();
        assertThat(config.network().ports().https()).isEqualTo(9501);
        assertThat(config.get(AclKeys.ENABLED) && !config.allowsByDefault()).isTrue();
        assertThat(config.tls().internalRpc().verifyIncoming()
                        && config.tls().internalRpc().verifyServerHostname())
                .isTrue();
        assertThat(Base64.getDecoder().decode(config.settings().get(GossipKeys.ENCRYPT)))
                .hasSize(32);
        assertThat(CredentialFiles.of(config)
                        .readCredentials()
                        .certificate()
                        .names()
                        .dnsNames())
                .contains("server.west.consul");
        assertThat(init.out())
                .doesNotContain(
                        Files.readString(directory.resolve("management.token")).strip());
        for (String file : List.of("cluster.json", "management.token", "cluster/agent-key.pem", "cluster/seed")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(file))))
                    .as(file)
                    .isEqualTo("rw-------");
        }
    }

    /** Contents are synced under a temporary name, so a sync under the final name is for the owner and mode. */
    @Test
    void initSyncsItsDirectoryAndTheAccessToItsFiles() throws IOException {
        Path config = directory.resolve("new");
        List<Path> synced = FileSyncs.under(
                directory,
                () -> assertThat(run("init", "-config-dir=" + config).error()).isEmpty());
        assertThat(synced).contains(directory, config.resolve("ca.pem"));
        // Only root gives the files to another user.
        if (Files.getAttribute(config, "unix:uid").equals(0)) {
            assertThat(synced)
                    .contains(config.resolve("cluster/agent-key.pem"))
                    .endsWith(config.resolve("cluster.json"), config.resolve("cluster"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        client_addr = "127.0.1.1"            | 8502 | 127.0.1.1 127.0.0.1
        client_addr = "0.0.0.0"              | 8502 | 0.0.0.0
        addresses { grpc_tls = "127.0.0.9" } | 8502 | 127.0.0.9
        ports { grpc = 9502 }                | 9502 | 127.0.0.1
        ports { grpc = -1 }                  | -1   | 127.0.0.1
        ports { http = 9500 }                | -1   | 127.0.0.1
        """)
    void initOpensTheGrpcPortsThatAreNotConfigured(String setting, int port, String tlsAddresses) throws Exception {
        Files.writeString(directory.resolve("a.hcl"), setting);
        assertThat(run("init").error()).isEmpty();
        assertThat(load().network().ports().grpc()).isEqualTo(port);
        assertThat(String.join(" ", load().network().grpcTls())).isEqualTo(tlsAddresses);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        log_level = "warn"                | true  | http://127.0.0.1:8500/ui/
        client_addr = "0.0.0.0"           | true  | http://127.0.0.1:8500/ui/
        client_addr = "::"                | true  | http://[::1]:8500/ui/
        ports { http = -1 }               | true  | https://127.0.0.1:8501/ui/
        ui_config { content_path = "x" }  | true  | http://127.0.0.1:8500/x/
        ui_config { dir = "/srv/ui" }     | false | http://127.0.0.1:8500/ui/
        ui_config { enabled = false }     | false | disabled by ui_config.enabled
        ui = false                        | false | disabled by ui_config.enabled
        """)
    void initEnablesTheUiUnlessItIsConfigured(String setting, boolean enabled, String printed) throws Exception {
        Files.writeString(directory.resolve("a.hcl"), setting);
        assertThat(run("init").out()).contains("Web UI:           " + printed + "\n");
        assertThat(load().ui().enabled()).isEqualTo(enabled);
    }

    @Test
    void earlierConfigurationOpensNoPortUntilSetupGrpc() throws Exception {
        Files.writeString(directory.resolve("cluster.json"), """
            {"server": true, "data_dir": "data", "advertise_addr": "127.0.0.2", "enrollment": {"directory": "cluster"}}
            """);
        assertThat(load().network().grpc()).isEmpty();
        assertThat(load().network().grpcTls()).containsExactly("127.0.0.1");
        for (String expected : List.of("Restart the agent", "Nothing changed")) {
            assertThat(Run.of("127.0.0.1:1", "setup", "grpc", "-config-dir=" + directory)
                            .out())
                    .contains(expected);
            assertThat(load().network().grpc()).containsExactly("127.0.0.1");
            assertThat(load().network().grpcTls()).containsExactly("0.0.0.0");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        log_level = "warn"                | 8503 | 127.0.0.1
        client_addr = "127.0.1.1"         | 8503 | 127.0.1.1
        gossip_lan { enabled = false }    | 8503 | 127.0.0.1
        ports { http = -1 }               | 8503 | 127.0.0.1
        ports { grpc_tls = 9503 }         | 9503 | 127.0.0.1
        ports { grpc_tls = -1 }           | -1   | ''
        ports { grpc = -1 }               | -1   | ''
        ports { grpc = 9502 }             | -1   | ''
        ports { http = 9500 }             | -1   | ''
        ports { http = -1, https = 9501 } | -1   | ''
        ports { https = 8503 }            | -1   | ''
        """)
    void joinOpensTheGrpcTlsPortOfAClientOnItsClientAddress(String setting, int port, String addresses)
            throws Exception {
        Files.writeString(directory.resolve("a.hcl"), "bind_addr = \"127.0.0.2\"\n" + setting);
        ConfigDirectory target = new ConfigDirectory(directory, Map.of());
        RuntimeConfig existing = target.load(ClusterSettings.defaults(false, target.defaultDataDirectory()));
        String gossipKey = Base64.getEncoder().encodeToString(new byte[32]);
        Files.write(
                target.clusterFile(),
                ConfigDirectory.format(ClusterSettings.render(existing, target, gossipKey, List.of("127.0.0.3"))));

        assertThat(load().network().ports().grpcTls()).isEqualTo(port);
        assertThat(String.join(" ", load().network().grpcTls())).isEqualTo(addresses);
    }

    @Test
    void earlierClientOpensNoTlsPortUntilSetupGrpc() throws Exception {
        Files.writeString(directory.resolve("cluster.json"), """
            {"data_dir": "data", "advertise_addr": "127.0.0.2", "enrollment": {"directory": "cluster"}}
            """);
        assertThat(load().network().grpcTls()).isEmpty();
        for (String expected : List.of("Restart the agent", "Nothing changed")) {
            assertThat(Run.of("127.0.0.1:1", "setup", "grpc", "-config-dir=" + directory)
                            .out())
                    .contains(expected);
            assertThat(load().network().grpcTls()).containsExactly("127.0.0.1");
        }
    }

    @Test
    void secondRunChangesNothing() throws IOException {
        assertThat(run("init").code()).isZero();
        String ca = Files.readString(directory.resolve("ca.pem"));
        for (Run again : List.of(run("init"), run("join", token("127.0.0.1:1", "ab".repeat(32))))) {
            assertThat(again.code()).isEqualTo(1);
            assertThat(again.error())
                    .contains("already set up", "To start over")
                    .doesNotContainPattern("delete [^\\n]*management.token");
        }
        assertThat(directory.resolve("ca.pem")).hasContent(ca);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        acl { enabled = false }                              | acl.enabled
        acl { default_policy = "allow" }                     | acl.default_policy
        encrypt = "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s=" | encrypt
        verify_outgoing = false                              | verify_outgoing
        tls { defaults { ca_file = "x" } }                   | tls.defaults.ca_file
        tls { defaults { verify_incoming = true } }          | tls.defaults.verify_incoming
        server = false                                       | server
        bootstrap_expect = 3                                 | bootstrap_expect
        migration { from_consul = true }                     | a standby needs Consul's CA
        ports { https = -1 }                                 | ports.https
        addresses { https = "127.0.0.9" }                    | addresses.https
        bind_addr = "127.0.0.2"                              | bind_addr
        enrollment { cert_ttl = "29s" }                      | enrollment.cert_ttl
        node_name = "a b"                                    | node name
        """)
    void namesAConflictingSettingAndWritesNothing(String setting, String name) throws IOException {
        Files.writeString(directory.resolve("own.hcl"), setting);
        Run init = run("init");
        assertThat(init.code()).isEqualTo(1);
        assertThat(init.error()).contains(name).doesNotContain("pUqJ");
        assertThat(files()).containsExactly("own.hcl");
    }

    @Test
    void rejectsTheDataOfAnotherCluster() throws IOException {
        Files.createDirectories(directory.resolve("data/raft"));
        assertThat(run("init").error()).contains("holds the state of a cluster");
        assertThat(files()).isEmpty();
    }

    @Test
    void joinChecksTheSettingsBeforeItConnects() throws IOException {
        Files.writeString(directory.resolve("own.hcl"), "server = true\ndatacenter = \"east\"");
        assertThat(run("join", token("127.0.0.1:1", "ab".repeat(32))).error())
                .contains("server is true but must be false", "datacenter is east but must be dc1");
    }

    /** A client agent's certificate comes from the right CA, so only its name tells it from a server's. */
    @ParameterizedTest
    @CsvSource({
        "true, true, 403 (no), 1",
        "true, false, its CA is not the one in the join token, 0",
        "false, true, server.dc1.consul, 0"
    })
    void joinSendsTheSecretOnlyToAServerOfThePinnedCa(
            boolean server, boolean pinned, String error, int expectedRequests) throws Exception {
        ClusterAuthority authority = NodeCertificates.newAuthority("dc1", "consul", Duration.ofHours(1), Instant.now());
        AtomicInteger requests = new AtomicInteger();
        HttpsServer https = serve(authority, server, requests, 403, "no");
        try {
            String hash = pinned ? Certificate.parse(authority.certificate()).sha256() : "ab".repeat(32);
            Run join = run("join", token("127.0.0.1:" + https.getAddress().getPort(), hash));
            assertThat(join.code()).isEqualTo(1);
            assertThat(join.error()).contains(error);
            assertThat(requests).hasValue(expectedRequests);
            assertThat(files()).isEmpty();
        } finally {
            https.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec=/bin/true", "{{ print `exec` `=true` }}", "provider=k8s kubeconfig=/tmp/plugin"})
    void joinAcceptsOnlyPlainAddressesFromTheServer(String entry) throws Exception {
        ClusterAuthority authority = NodeCertificates.newAuthority("dc1", "consul", Duration.ofHours(1), Instant.now());
        HttpsServer https = serve(
                authority, true, new AtomicInteger(), 200, "{\"RetryJoin\": [\"10.0.0.1:8301\", \"" + entry + "\"]}");
        try {
            String hash = Certificate.parse(authority.certificate()).sha256();
            Run join = run("join", token("127.0.0.1:" + https.getAddress().getPort(), hash));
            assertThat(join.code()).isEqualTo(1);
            assertThat(join.error()).contains("a retry_join entry that is not an address");
            assertThat(files()).isEmpty();
        } finally {
            https.stop(0);
        }
    }

    @Test
    void joinChecksTheFlagsForAnAgentWithoutGossipBeforeItConnects() throws IOException {
        String hash = "ab".repeat(32);
        String client = token("127.0.0.1:1", hash);
        String server = new JoinToken(true, "dc1", "consul", List.of("127.0.0.1:1"), hash, hash).encode();
        assertThat(run("join", "-no-gossip", server).error()).contains("servers must gossip");
        assertThat(run("join", "-retry-join=lb", client).error()).contains("need -no-gossip");
        assertThat(run("join", "-no-gossip", "-retry-join=lb:x", client).error())
                .contains("invalid -retry-join");
        assertThat(files()).isEmpty();
        Files.writeString(directory.resolve("own.hcl"), "gossip_lan { enabled = true }");
        assertThat(run("join", "-no-gossip", client).error()).contains("conflicts with gossip_lan.enabled = true");
    }

    @Test
    void addressInAJoinTokenIsNeverACommand() throws Exception {
        Run join = run("join", token("exec=touch " + directory.resolve("ran"), "ab".repeat(32)));
        assertThat(join.code()).isEqualTo(1);
        assertThat(files()).isEmpty();
    }

    private static HttpsServer serve(
            ClusterAuthority authority, boolean server, AtomicInteger requests, int status, String body)
            throws Exception {
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        String chain = NodeCertificates.issue(
                authority, new EnrolledNode("n", "id", server, 1, 0), key.publicKey(), List.of(), Instant.now());
        Identity identity = Identity.of(chain.getBytes(UTF_8), key.pem().getBytes(UTF_8));
        HttpsServer https = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        https.setHttpsConfigurator(new HttpsConfigurator(TlsContexts.with(identity, new TrustAll())));
        https.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
            exchange.close();
        });
        https.start();
        return https;
    }
}
