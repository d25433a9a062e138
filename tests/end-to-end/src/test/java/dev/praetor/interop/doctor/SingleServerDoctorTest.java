package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.JavaRuntime;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.MountingLauncher;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.interop.snapshot.Tar;
import dev.praetor.interop.xds.EnvoyBinary;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.state.settings.SettingsTable;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import dev.praetor.state.snapshot.archive.ArchiveWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scenarios that one server can produce. Those of one test share it, so their order matters. */
@Tag("slow")
final class SingleServerDoctorTest {
    private static final String NARROW = "aaaaaaaa-0000-4000-8000-000000000002";
    private static final String ACCESSOR = "aaaaaaaa-0000-4000-8000-000000000003";

    @TempDir
    private Path directory;

    private Node server() throws IOException {
        return new Node(directory, "s1", "127.0.0.1").init();
    }

    /** For the problems that {@code init} rules out. */
    private Node manualServer() throws IOException {
        return new Node(directory, "s1", "127.0.0.1").configure("role", "server = true\nbootstrap = true");
    }

    @Test
    @Cures({
        Problem.GOSSIP_UNENCRYPTED,
        Problem.GOSSIP_ENCRYPTION_OPTIONAL,
        Problem.TLS_NOT_REQUIRED,
        Problem.RPC_CERTIFICATE_EXPIRED,
        Problem.CERTIFICATE_EXPIRED,
        Problem.CERTIFICATE_NOT_YET_VALID,
        Problem.ACLS_DISABLED,
        Problem.DNS_WITHOUT_TOKEN,
        Problem.DNS_MISSES_AGENTLESS,
        Problem.CERTIFICATE_EXPIRING
    })
    void security() throws Exception {
        try (Node server = manualServer().start()) {
            Doctor doctor = server.doctor();
            Fix gossip = doctor.finds(Problem.GOSSIP_UNENCRYPTED, "Set it as encrypt");
            Fix tls = doctor.finds(
                    Problem.TLS_NOT_REQUIRED, "verify_incoming = true and tls.internal_rpc.verify_outgoing");
            Path ca = Certificates.ca(directory, 365);
            Path rpc = directory.resolve("rpc.pem");
            Path https = directory.resolve("https.pem");
            Certificates.server(rpc, ca, 1);
            Certificates.server(https, ca, 2);
            server.configure("key", "encrypt = \"" + gossip.run() + "\"")
                    .configure("optional", "encrypt_verify_incoming = false")
                    .configure("tls", """
                        tls {
                          defaults { ca_file = "%s" }
                          internal_rpc { cert_file = "%s", key_file = "%s", verify_incoming = true, verify_outgoing = true }
                          https { cert_file = "%s", key_file = "%s" }
                        }
                        """.formatted(ca, rpc, Certificates.keyOf(rpc), https, Certificates.keyOf(https)))
                    .start();
            gossip.clears();
            tls.clears();

            Fix optional = doctor.finds(Problem.GOSSIP_ENCRYPTION_OPTIONAL, "encrypt_verify_incoming = true");
            server.configure("optional", "encrypt_verify_incoming = true").start();
            optional.clears();

            server.setClockError(Duration.ofDays(-1));
            Fix early = doctor.finds(Problem.CERTIFICATE_NOT_YET_VALID, "Correct the clock");
            server.setClockError(Duration.ZERO);
            early.run();
            early.clears();

            server.setClockError(Duration.ofDays(3));
            for (Path file : List.of(rpc, https)) {
                Problem problem = file.equals(rpc) ? Problem.RPC_CERTIFICATE_EXPIRED : Problem.CERTIFICATE_EXPIRED;
                Fix expired = doctor.finds(problem, "Replace cert_file");
                Certificates.server(file, ca, 30);
                expired.run();
                expired.clears();
            }
            server.setClockError(Duration.ZERO);

            Fix expiring = doctor.finds(Problem.CERTIFICATE_EXPIRING, "Replace cert_file");
            Certificates.server(rpc, ca, 90);
            Certificates.server(https, ca, 90);
            expiring.run();
            expiring.clears();

            Fix acls = doctor.finds(Problem.ACLS_DISABLED, "restart them");
            server.configure("acl", "acl { enabled = true, default_policy = \"deny\" }")
                    .configure("agentless", "agentless { agent_api = true }")
                    .start();
            eventually(() -> assertThat(doctor.run("doctor").output()).contains("403"));
            server.useToken(acls.run().replaceFirst("(?s).*SecretID: +(\\S+).*", "$1"));
            acls.clearsOn(server.doctor());
            dnsToken(server);
        }
    }

    private static void dnsToken(Node server) throws IOException {
        Doctor doctor = server.doctor();
        String rules = "-rules=service_prefix \"\" { policy = \"read\" } node \"s1\" { policy = \"read\" }";
        Fix blind = doctor.finds(Problem.DNS_WITHOUT_TOKEN, "Set acl.tokens.dns");
        doctor.prepare("acl", "policy", "create", "-name=dns", rules);
        doctor.prepare("acl", "token", "create", "-policy-name=dns", "-secret=" + NARROW);
        server.configure("dns", "acl { tokens { dns = \"" + NARROW + "\" } }");
        blind.run();
        blind.clears();
        assertThat(server.doctor(NARROW).run("doctor").output()).contains("403", "operator:read");

        String rule = "node \"agentless\" { policy = \"read\" }";
        Fix partial = doctor.finds(Problem.DNS_MISSES_AGENTLESS, rule);
        doctor.prepare("acl", "policy", "update", "-name=dns", rules + " " + rule);
        partial.clears();
    }

    @Test
    @Cures(Problem.HISTORY_DOMINATED)
    void history() throws Exception {
        try (Node server =
                server().configure("history", "history { max_bytes = 1048576 }").start()) {
            Doctor doctor = server.doctor();
            doctor.prepare("acl", "policy", "create", "-name=operator", "-rules=operator = \"read\"");
            doctor.prepare("acl", "token", "create", "-policy-name=operator", "-secret=" + NARROW);
            doctor.prepare("kv", "put", "app/timeout", "30");
            String good = doctor.prepare("history", "-name=app/timeout").split(" ", 2)[0];
            doctor.prepare("kv", "put", "app/timeout", "0");
            for (int write = 0; write < 60; write++) {
                doctor.prepare("kv", "put", "terraform/state", write + "x".repeat(20_000));
            }
            eventually(() -> assertThat(doctor.run("kv", "get", "-at=" + good, "terraform/state")
                            .output())
                    .contains("busy key"));
            assertThat(doctor.prepare("kv", "get", "-at=" + good, "app/timeout"))
                    .isEqualTo("30");

            Fix busy = doctor.finds(Problem.HISTORY_DOMINATED, "add \"terraform/state\" to history.exclude_prefixes");
            assertThat(busy.message()).endsWith("comes from the key \"terraform/state\"");
            assertThat(server.doctor(NARROW)
                            .finds(Problem.HISTORY_DOMINATED, "a token that may list all keys")
                            .message())
                    .doesNotContain("terraform");

            server.configure(
                    "exclude", "history { exclude_prefixes = [\"vault/\", \"_rexec/\", \"terraform/state\"] }");
            busy.run();
            busy.clears();
        }
    }

    @Test
    @Cures({
        Problem.NO_BACKUP,
        Problem.BACKUP_OVERDUE,
        Problem.BACKUP_SERVER_UNREADY,
        Problem.AGENTLESS_SUSPENDED,
        Problem.LONG_GC_PAUSE
    })
    void upkeep() throws Exception {
        try (Node server = server().configure("timing", "performance { raft_multiplier = 1 }")
                .start()) {
            Doctor doctor = server.doctor();
            Fix none = doctor.finds(Problem.NO_BACKUP, "embedded = true");
            server.configure("backup", schedule(directory.resolve("backups")));
            none.run();
            none.clears();

            Path blocked = Files.writeString(directory.resolve("blocked"), "");
            server.configure("backup", schedule(blocked));
            doctor.prepare("reload");
            // Each waits for the other's advice too, so that both get the same commands.
            List<Fix> fixes = List.of(
                    doctor.finds(Problem.BACKUP_OVERDUE, "all of them can write to"),
                    doctor.finds(Problem.BACKUP_SERVER_UNREADY, "meanwhile run"));
            assertThat(fixes.getFirst().advice()).doesNotContain("embedded = false");
            server.configure("backup", schedule(directory.resolve("backups")));
            for (Fix fix : fixes) {
                fix.run();
                fix.runWith(directory.resolve("backup.snap"));
                fix.clears();
            }

            String agentless = "agentless { agent_api = true }";
            server.configure("agentless", agentless);
            doctor.prepare("reload");
            doctor.prepare("services", "register", "-name=web");
            server.configure("agentless", "");
            doctor.prepare("reload");
            Fix suspended = doctor.finds(Problem.AGENTLESS_SUSPENDED, "Add the agentless block");
            server.configure("agentless", agentless);
            suspended.run();
            suspended.clears();

            pauseUntilReported(doctor);
            Fix pause = doctor.finds(Problem.LONG_GC_PAUSE, "raise performance.raft_multiplier");
            assertThat(pause.message()).containsPattern("s1 \\d+ of 600 ms");
            server.configure("timing", "performance { raft_multiplier = 10 }").start();
            pause.clears();
        }
    }

    private static String schedule(Path destination) {
        return """
            snapshot_agent {
              embedded = true
              backup_destinations { local_storage = [{ path = "%s" }] }
            }
            """.formatted(destination);
    }

    /** A full collection takes longer with every million live objects. */
    private static void pauseUntilReported(Doctor doctor) {
        List<Object> live = new ArrayList<>();
        eventually(() -> {
            Stream.generate(Object::new).limit(3_000_000).forEach(live::add);
            System.gc();
            assertThat(doctor.report())
                    .anyMatch(finding -> finding.knownProblems().contains(Problem.LONG_GC_PAUSE));
        });
    }

    @Test
    @Cures({Problem.MESH_CA_INVALID, Problem.MESH_ROOT_EXPIRING, Problem.GATEWAY_CERTIFICATE_EXPIRING})
    void meshCa() throws Exception {
        try (Node server = server().start()) {
            Doctor doctor = server.doctor();
            gatewayCertificate(server);
            Path root = Certificates.ca(directory, 20, "spiffe://test.consul");
            Path config = Files.writeString(
                    directory.resolve("ca.json"), """
                        {"Provider": "consul", "Config": {"RootCert": "%s", "PrivateKey": "%s"}}
                        """.formatted(jsonText(root), jsonText(Certificates.keyOf(root))));
            doctor.prepare("connect", "ca", "set-config", "-config-file=" + config);

            Fix expiring = doctor.finds(Problem.MESH_ROOT_EXPIRING, "docs/mesh/certificates.md#rotate-the-root");
            expiring.runWith(Files.writeString(
                    directory.resolve("generated.json"), "{\"Provider\": \"consul\", \"Config\": {}}"));
            expiring.clears();

            doctor.prepare("connect", "ca", "set-config", "-config-file=" + config);
            server.setClockError(Duration.ofDays(21));
            Fix expired = doctor.finds(Problem.MESH_CA_INVALID, "docs/mesh/certificates.md#rotate-the-root");
            expired.runWith(Files.writeString(config, """
                {"Provider": "consul", "Config": {"PrivateKeyType": "ec", "PrivateKeyBits": 384}}
                """));
            expired.clears();
        }
    }

    private void gatewayCertificate(Node server) throws IOException {
        server.doctor().prepare("config", "write", inlineCertificate(10).toString());
        Fix expiring = server.doctor().finds(Problem.GATEWAY_CERTIFICATE_EXPIRING, "Put a new certificate");
        assertThat(expiring.message()).contains("shop at ");
        assertThat(server.metrics()).containsPattern("consul_praetor_mesh_inline_certificate_expiry 86\\d{4}\n");
        expiring.runWith(inlineCertificate(100));
        expiring.clears();
        assertThat(server.metrics()).containsPattern("consul_praetor_mesh_inline_certificate_expiry 8.6\\d*e");
    }

    private Path inlineCertificate(int days) throws IOException {
        Path file = directory.resolve("shop.pem");
        Certificates.server(file, Certificates.ca(directory, 365), days);
        return Files.writeString(
                directory.resolve("shop.json"), """
                    {"Kind": "inline-certificate", "Name": "shop", "Certificate": "%s", "PrivateKey": "%s"}
                    """.formatted(jsonText(file), jsonText(Certificates.keyOf(file))));
    }

    private static String jsonText(Path file) throws IOException {
        return Files.readString(file).replace("\n", "\\n");
    }

    @Test
    @Cures({Problem.REGISTRATION_REJECTED, Problem.NODE_UPDATE_REJECTED})
    void registration() throws Exception {
        try (Node server = server().configure("web", "service { id = \"web-1\", name = \"web\", token = \"unknown\" }")
                .start()) {
            Doctor doctor = server.doctor();
            doctor.prepare("acl", "policy", "create", "-name=operator", "-rules=operator = \"read\"");
            doctor.prepare("acl", "token", "create", "-policy-name=operator", "-secret=" + NARROW);
            eventually(() -> assertThat(doctor.run("doctor").output()).contains("service web-1 (ACL not found)"));
            Fix rejected = doctor.finds(Problem.REGISTRATION_REJECTED, "Correct each definition or its token");
            assertThat(server.doctor(NARROW)
                            .finds(Problem.REGISTRATION_REJECTED, "Correct")
                            .message())
                    .doesNotContain("web");

            assertThat(doctor.run("status").status()).isEqualTo(1);

            server.configure("web", "service { id = \"web-1\", name = \"web\", token = \"" + server.token() + "\" }");
            doctor.prepare("reload");
            rejected.clears();

            server.configure("meta", "node_meta { rack = \"r1\" }")
                    .configure("token", "acl { tokens { agent = \"" + NARROW + "\" } }");
            doctor.prepare("reload");
            Fix node = doctor.finds(Problem.NODE_UPDATE_REJECTED, "or its token");
            doctor.run("status").assertSuccess();
            server.configure("token", "");
            doctor.prepare("reload");
            node.clears();
        }
    }

    @Test
    @Cures({Problem.PROXY_DISCONNECTED, Problem.PROXY_DENIED, Problem.PROXY_OUTDATED})
    void proxy() throws Exception {
        EnvoyBinary.path();
        List<Integer> ports = Ports.free(3);
        try (Node server = server()) {
            Doctor doctor = server.configure(
                            "grpc", """
                                ports { grpc = %d, grpc_tls = %d }
                                service {
                                  name = "web-proxy"
                                  kind = "connect-proxy"
                                  port = %d
                                  token = "%s"
                                  proxy { destination_service_name = "web" }
                                  check { ttl = "1h", status = "passing" }
                                }
                                """.formatted(ports.get(0), server.port("grpc_tls"), ports.get(1), server.token()))
                    .start()
                    .doctor();
            doctor.prepare(
                    "acl", "token", "create", "-service-identity=web", "-secret=" + NARROW, "-accessor=" + ACCESSOR);
            assertThat(doctor.report())
                    .as("the built-in proxy is healthy without a stream too, but never dials the TLS port")
                    .extracting(Finding::id)
                    .doesNotContain("proxies");

            // An Envoy that rejects the certificate hangs up during the handshake.
            new Socket(InetAddress.getLoopbackAddress(), server.port("grpc_tls")).close();
            Fix proxy = doctor.finds(Problem.PROXY_DISCONNECTED, "-proxy-id web-proxy");
            String admin = "-admin-bind=127.0.0.1:" + ports.get(2);
            Fix denied;
            try (var _ = Envoy.start(directory, proxy.run("-bootstrap", admin, "-token=" + NARROW))) {
                proxy.clears();
                doctor.prepare("acl", "token", "delete", "-accessor-id=" + ACCESSOR);
                denied = doctor.finds(Problem.PROXY_DENIED, "-proxy-id web-proxy");
                assertThat(doctor.run("connect", "proxies").output())
                        .contains("its token was rejected", "ACL not found");
                assertThat(server.metrics()).contains("xds_server_denied 1");
            }
            try (var _ = Envoy.start(directory, denied.run("-bootstrap", admin, "-token=" + server.token()))) {
                denied.clears();

                doctor.prepare(
                        "config",
                        "write",
                        Files.writeString(directory.resolve("lua.json"), """
                            {"Kind": "service-defaults", "Name": "web", "Protocol": "http", "EnvoyExtensions": [
                             {"Name": "builtin/lua", "Arguments": {"Listener": "inbound", "Script": "not lua"}}]}
                            """).toString());
                Fix outdated = doctor.finds(Problem.PROXY_OUTDATED, "connect proxies");
                assertThat(outdated.message()).endsWith("web-proxy");
                assertThat(outdated.run()).contains("rejected");
                doctor.prepare("config", "delete", "-kind=service-defaults", "-name=web");
                outdated.clears();
            }
        }
    }

    @Test
    @Cures(Problem.ENTRIES_FAILING)
    void failingEntry() throws Exception {
        try (Node server = server()) {
            Doctor doctor = server.configure("entries", """
                config_entries { bootstrap = [{ kind = "service-router", name = "web" }, { kind = "mesh" }] }
                """).start().doctor();

            Fix failing = doctor.finds(Problem.ENTRIES_FAILING, "Remove the cause");
            assertThat(failing.message()).contains("bootstrap fails for service-router \"web\"", "protocol \"tcp\"");
            doctor.prepare("config", "read", "-kind=mesh", "-name=mesh");

            doctor.prepare(
                    "config",
                    "write",
                    Files.writeString(directory.resolve("web.json"), """
                        {"Kind": "service-defaults", "Name": "web", "Protocol": "http"}
                        """).toString());
            failing.clears();
            doctor.prepare("config", "read", "-kind=service-router", "-name=web");
        }
    }

    @Test
    @Cures({Problem.ACLS_DISABLED, Problem.TLS_NOT_REQUIRED, Problem.GOSSIP_UNENCRYPTED})
    void devAgent() throws Exception {
        try (Node dev = new Node(directory, "dev", "127.0.0.1").dev().start()) {
            dev.doctor().finds(Problem.TOO_FEW_SERVERS, "praetor init");
            assertThat(dev.doctor().report())
                    .extracting(Finding::id)
                    .containsExactlyInAnyOrder(
                            "leader",
                            "quorum",
                            "versions",
                            "settings",
                            "clock",
                            "disk",
                            "store",
                            "gc",
                            "runtime",
                            "certificates",
                            "tls",
                            "gossip",
                            "acl",
                            "backup");
            for (Problem problem :
                    List.of(Problem.ACLS_DISABLED, Problem.TLS_NOT_REQUIRED, Problem.GOSSIP_UNENCRYPTED)) {
                try (Node real = new Node(directory, problem.code(), "127.0.0.1")) {
                    Fix fix = dev.doctor().finds(problem, "praetor init");
                    fix.run(real.configure("https", "ports { https = %d }".formatted(real.port("https")))
                            .configFlag());
                    fix.clearsOn(real.useManagementToken().start().doctor());
                }
            }
        }
    }

    @Test
    @Cures(Problem.MESH_DENIES_WITHOUT_ACLS)
    void meshThatADisabledAclBlockCloses() throws Exception {
        try (Node dev = new Node(directory, "dev", "127.0.0.1").dev()) {
            dev.configure("acl", "acl { default_policy = \"deny\" }").start();
            Fix fix = dev.doctor().finds(Problem.MESH_DENIES_WITHOUT_ACLS, "default_intention_policy = \"deny\"");
            fix.runWith(directory.resolve("dev.snap"));
            dev.configure("mesh", "default_intention_policy = \"deny\"").start();
            fix.clearsOn(dev.doctor());
        }
    }

    @Test
    @Cures(Problem.EXPORT_DENIED)
    void exportThatAWildcardDenies() throws Exception {
        try (Node dev = new Node(directory, "dev", "127.0.0.1").dev()) {
            Doctor doctor = dev.start().doctor();
            Path entry = directory.resolve("entry.hcl");
            Files.writeString(entry, "Kind = \"service-resolver\", Name = \"db\"");
            doctor.prepare("config", "write", entry.toString());
            doctor.prepare("services", "export", "-name=db", "-consumer-peers=west");
            doctor.prepare("services", "export", "-name=not-in-the-mesh", "-consumer-peers=west");
            doctor.prepare("intention", "create", "-deny", "*", "*");

            Fix fix = doctor.finds(Problem.EXPORT_DENIED, "praetor config write");
            assertThat(fix.message()).endsWith("1 in all: db to west");
            fix.runWith(Files.writeString(entry, """
                Kind = "service-intentions", Name = "db", Sources = [{ Name = "web", Peer = "west", Action = "allow" }]
                """));
            fix.clears();
        }
    }

    @Test
    @Cures({Problem.POLICY_RESTRICTION_IGNORED, Problem.DENIES_AS_SERVERS_DO})
    void accessThatEarlierReleasesGrantedByMistake() throws Exception {
        String acl = "acl { %s tokens { initial_management = \"root\", agent = \"root\" } }";
        String deny = acl.formatted("enabled = true, default_policy = \"deny\",");
        try (Node server = new Node(directory, "s1", "127.0.0.1").useToken("root");
                Node client = new Node(directory, "c1", "127.0.0.1").useToken("root")) {
            server.configure("acl", deny + "\nserver = true\nbootstrap = true").start();
            client.configure("acl", acl.formatted("")).retryJoin(server).start();
            Fix defaults = client.doctor()
                    .finds(Problem.DENIES_AS_SERVERS_DO, "acl.enabled = true, acl.default_policy = \"deny\"");
            defaults.clearsOn(client.configure("acl", deny).start().doctor());

            String rules = "partition \"default\" { key \"k\" { policy = \"%s\" } }";
            assertThat(server.doctor()
                            .run("acl", "policy", "create", "-name=app", "-rules=" + rules.formatted("deny"))
                            .output())
                    .contains("a restriction would have no effect", "partition");
            // Only a snapshot or an earlier release can store such a policy.
            server.doctor().prepare("acl", "policy", "create", "-name=app", "-rules=" + rules.formatted("n0ne"));
            Path snapshot = directory.resolve("policy.snap");
            server.doctor().prepare("snapshot", "save", snapshot.toString());
            ByteArrayOutputStream state = new ByteArrayOutputStream();
            SnapshotMeta meta = ArchiveReader.read(
                            new ByteArrayInputStream(Files.readAllBytes(snapshot)), in -> in.transferTo(state))
                    .meta();
            byte[] edited = state.toString(StandardCharsets.ISO_8859_1)
                    .replace("n0ne", "deny")
                    .getBytes(StandardCharsets.ISO_8859_1);
            try (OutputStream archive = Files.newOutputStream(snapshot)) {
                ArchiveWriter.write(meta, out -> out.write(edited), Instant.EPOCH, archive);
            }
            server.doctor().prepare("snapshot", "restore", snapshot.toString());

            Fix policy = server.doctor().finds(Problem.POLICY_RESTRICTION_IGNORED, "praetor acl policy update");
            assertThat(policy.message()).contains("app (unknown rule \"partition\" is ignored)");
            Path corrected = Files.writeString(directory.resolve("rules.hcl"), "key \"k\" { policy = \"deny\" }");
            server.doctor()
                    .follow(policy.advice(), "acl policy update", "app", corrected)
                    .assertSuccess();
            policy.skip().clears();
        }
    }

    /**
     * These problems concern the process. The launcher does not decode escapes, so it takes this server for a client.
     * Each start has an empty data directory, so each server needs its own {@code init}.
     */
    @Test
    @Cures({
        Problem.CLIENT_JVM_OPTIONS,
        Problem.JAVA_VULNERABLE,
        Problem.SETTING_UNUSABLE,
        Problem.STORE_FILLING,
        Problem.STORE_FULL,
        Problem.DISK_FULL
    })
    void resources() throws Exception {
        Path data = Files.createDirectory(directory.resolve("data"));
        // A restore needs more free space than this disk has, so its directory gets its own.
        String mount =
                "mount -t tmpfs -o size=192m tmpfs %1$s && mkdir %1$s/restore && mount -t tmpfs -o size=1g tmpfs %1$s/restore"
                        .formatted(data);
        JavaVersion java = new JavaVersion(directory.resolve("java"));
        java.install("25.0.1");
        Path launcher = MountingLauncher.write(directory, mount, "-Xmx80m " + java.option());
        Node first = new Node(directory, "first", "127.0.0.1").init();
        Path role = first.file("cluster.json");
        Files.writeString(role, Files.readString(role).replace("\"server\"", "\"\\u0073erver\""));
        Node second = new Node(directory, "second", "127.0.0.1").init();

        Fix options;
        Fix vulnerable;
        Path snapshot;
        String restoredToken;
        // A restore supplies only settings that the cluster has never had, so the snapshot comes from another cluster.
        try (Node other = server().configure("settings", lease("9s")).start()) {
            snapshot = snapshotWithShorterLease(other.doctor(), "9s", "1s");
            restoredToken = other.token();
        }
        try (TestAgent server =
                TestAgent.launch(launcher.toString(), directory, List.of(first.configFlag(), "-data-dir=" + data))) {
            first.doctor().prepare("catalog", "nodes");
            assertThat(server.log())
                    .contains("is a server with a client agent's JVM options", "25.0.1, which has known");
            Doctor doctor = first.doctor();
            options = doctor.finds(Problem.CLIENT_JVM_OPTIONS, "-server flag");
            vulnerable = doctor.finds(Problem.JAVA_VULNERABLE, "Upgrade to Java " + JavaRuntime.MINIMUM + " or later");
        }
        List<String> flags = List.of(second.configFlag(), "-server", "-log-json", "-data-dir=" + data);
        java.install(JavaRuntime.MINIMUM.toString());
        try (TestAgent server = TestAgent.launch(launcher.toString(), directory, flags)) {
            second.doctor().prepare("catalog", "nodes");
            options.clearsOn(second.doctor());
            vulnerable.clearsOn(second.doctor());
            assertThat(server.log()).doesNotContain("known vulnerabilities");

            second.doctor().prepare("snapshot", "restore", snapshot.toString());
            Doctor doctor = second.useToken(restoredToken).doctor();
            Fix unusable = doctor.finds(Problem.SETTING_UNUSABLE, "log has the reason. Set a valid value");
            assertThat(unusable.message()).contains("cannot use the cluster's agentless.default_lease");
            eventually(() -> assertThat(server.log()).contains("default_lease must be at least 5s, but is 1s"));
            second.configure("settings", lease("5s"));
            unusable.run();
            unusable.clears();

            String value = "x".repeat(200_000);
            int keys = 0;
            while (second.put("/v1/kv/" + (keys % 8 == 0 ? "a/" : "b/") + keys, value) == 200) {
                keys++;
            }
            Fix full = doctor.finds(Problem.STORE_FULL, "Delete data");
            doctor.prepare("kv", "delete", "-recurse", "a/");
            full.clears();
            Fix filling = doctor.finds(Problem.STORE_FILLING, "Delete data");
            doctor.prepare("kv", "delete", "-recurse", "b/");
            filling.clears();

            Path junk = Path.of("/proc/" + server.process().pid() + "/root" + data.resolve("junk"));
            fill(junk, 8);
            Fix disk = doctor.finds(Problem.DISK_FULL, "Free up space");
            Files.delete(junk);
            disk.clears();

            fill(junk, 0);
            writeUntilExit(second, server);
            assertThat(server.awaitExit()).isEqualTo(3);
            assertThat(server.log().lines().toList().getLast())
                    .startsWith("{")
                    .contains("\"code\":3")
                    .containsIgnoringCase("no space left");
        }
    }

    private static String lease(String duration) {
        return "agentless { default_lease = \"" + duration + "\" }";
    }

    /** Returns the snapshot of a release that allows shorter leases. Both values must have the same length. */
    private Path snapshotWithShorterLease(Doctor doctor, String configured, String shorter) throws IOException {
        Path file = directory.resolve("other-release.snap");
        UnaryOperator<String> export =
                value -> SettingsTable.formatExport(Map.of("agentless.default_lease", '"' + value + '"'));
        eventually(() -> {
            doctor.prepare("snapshot", "save", file.toString());
            assertThat(state(Tar.of(Files.readAllBytes(file)))).contains(export.apply(configured));
        });
        Tar saved = Tar.of(Files.readAllBytes(file));
        String edited = state(saved).replace(export.apply(configured), export.apply(shorter));
        return Files.write(
                file,
                saved.with("state.bin", edited.getBytes(ISO_8859_1))
                        .withChecksums()
                        .archive());
    }

    private static String state(Tar snapshot) {
        return new String(snapshot.file("state.bin"), ISO_8859_1);
    }

    private void fill(Path file, int remainingMebibytes) {
        ExternalProgram.run(
                directory,
                Map.of(),
                "sh",
                "-c",
                "cat /dev/zero > \"$0\"; truncate -s -" + remainingMebibytes + "M \"$0\"",
                file.toString());
    }

    private static void writeUntilExit(Node node, TestAgent server) {
        Random random = new Random(1);
        byte[] value = new byte[300_000];
        try {
            for (int writes = 0; writes < 1000 && server.process().isAlive(); writes++) {
                random.nextBytes(value);
                node.put("/v1/kv/big", Base64.getEncoder().encodeToString(value));
            }
        } catch (CompletionException exiting) {
            // The caller checks the exit status.
        }
    }
}
