package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.model.doctor.Problem;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the cluster's settings through a new server, {@code reload -adopt} and a restore. */
@Tag("slow")
@Tag("soak")
final class SettingsDoctorTest {

    private static final String EXCLUSIONS = "history { exclude_prefixes = [\"private/\"] }\n";

    @TempDir
    private Path directory;

    @Test
    @Cures({Problem.SETTING_OVERRIDDEN, Problem.SETTING_NOT_RESTORED})
    void adoptionReplacesAndRemovesSettings() throws Exception {
        String snapshot = directory.resolve("before.snap").toString();
        try (Node s1 = new Node(directory, "s1", "127.0.0.1");
                Node s2 = new Node(directory, "s2", "127.0.0.2");
                Node c1 = new Node(directory, "c1", "127.0.0.3")) {
            s1.init()
                    .configure("settings", EXCLUSIONS + "agentless { max_checks = 1000 }\n" + schedule("old-bucket"))
                    .start();
            assertThat(s1.doctor().prepare("reload", "-adopt")).startsWith("Configuration reloaded.");
            s1.doctor().prepare("snapshot", "save", snapshot);

            s2.joinAsServer(s1)
                    .configure("settings", "agentless { max_checks = 5000 }\n" + schedule("new-bucket"))
                    .start();
            s2.doctor().finds(Problem.SETTING_OVERRIDDEN, "-adopt");
            eventually(() -> assertThat(s1.doctor().prepare("operator", "raft", "list-peers"))
                    .contains("\ns2"));

            s2.configure("edit", "heartbeat_timeout = \"1m\"");
            assertThat(s2.doctor().run("reload", "-adopt").assertSuccess()).isEqualTo("""
                Configuration reloaded. The cluster now uses this server's settings:
                  agentless.max_checks: changed from 1000 to 5000
                  heartbeat_timeout: added ("1m0s")
                  history.exclude_prefixes: removed (was ["private/"])
                  snapshot_agent: changed (hidden)
                """);
            assertThat(s2.doctor().run("reload", "-adopt").assertSuccess())
                    .isEqualTo("Configuration reloaded. The cluster already uses this server's settings.\n");

            Fix outdated = s1.doctor().finds(Problem.SETTING_OVERRIDDEN, "-adopt");
            assertThat(outdated.message())
                    .contains("The files of s1 set agentless.max_checks to 1000, but the cluster's 5000 applies")
                    .contains("The files of s1 set history.exclude_prefixes, but it was removed from the cluster")
                    .doesNotContain("files of s2", "bucket");
            s1.configure("settings", "");
            outdated.run();
            outdated.clears();

            s1.doctor().prepare("snapshot", "restore", snapshot);
            Fix skipped = s2.doctor().finds(Problem.SETTING_NOT_RESTORED, "add it to a server's files");
            assertThat(skipped.message()).contains("A restored snapshot had history.exclude_prefixes");
            assertThat(skipped.run()).endsWith("The cluster already uses this server's settings.");
            skipped.clears();

            s2.configure("edit", "heartbeat_timeout = \"1s\"");
            assertRejected(s2, "heartbeat_timeout");
            assertRejected(c1.joinAsClient(s1).start(), "\"c1\" is a client agent");
        }
    }

    @Test
    @Cures(Problem.BACKUP_KEYS_UNLISTED)
    void namesTheBackupKeyThatHasOutlivedItsServer() throws Exception {
        String oldKey = "age1x39yzk9654cp267nu07h2lne5wmg2vpnl7qgtkugk7pasxtc4exs9x55ud";
        String newKey = "age1wv0mxqfg9pr9jaaxtxlrmnpfr773gct7ez493wpmn90k6c7yvuuqvfrrt2";
        String block =
                schedule("backups").replace("embedded = true", "embedded = true\nsnapshot { recipients = [\"KEY\"] }");
        try (Node s1 = new Node(directory, "s1", "127.0.0.1");
                Node s2 = new Node(directory, "s2", "127.0.0.2")) {
            s1.init().configure("backup", block.replace("KEY", oldKey)).start();
            eventually(
                    () -> assertThat(s1.doctor().run("doctor").output()).contains("The servers encrypt to " + oldKey));
            s2.joinAsServer(s1)
                    .configure("timing", "performance { raft_multiplier = 1 }")
                    .configure("backup", block.replace("KEY", newKey))
                    .start();
            eventually(() -> assertThat(s1.doctor().prepare("operator", "raft", "list-peers"))
                    .containsPattern("\ns2 .* true "));
            s1.doctor().run("leave").assertSuccess();

            Fix unlisted = s2.doctor().finds(Problem.BACKUP_KEYS_UNLISTED, "Keep the private keys");
            assertThat(unlisted.message()).contains(oldKey).doesNotContain(newKey);
            unlisted.run();
            unlisted.clears();
            eventually(
                    () -> assertThat(s2.doctor().run("doctor").output()).contains("The servers encrypt to " + newKey));
        }
    }

    @Test
    @Cures({Problem.PREFIX_FULL, Problem.INVALID_VALUES})
    void keyRulesReachEveryServerAndNameTheDataThatPredatesThem() throws Exception {
        try (Node s1 = new Node(directory, "s1", "127.0.0.1");
                Node s2 = new Node(directory, "s2", "127.0.0.2")) {
            s1.init().start();
            s2.joinAsServer(s1).start();
            s2.doctor().prepare("kv", "put", "shop/a.json", "{");
            s2.doctor().prepare("kv", "put", "logs/a", "x".repeat(5_000));

            s2.configure("rules", """
                key_rules = [{ prefix = "shop/", validate = true }, { prefix = "logs/", max_bytes = 4000 }]
                """);
            s2.doctor().prepare("reload");

            Fix full = s1.doctor().finds(Problem.PREFIX_FULL, "Delete keys");
            assertThat(s2.doctor().run("kv", "put", "logs/b", "x").output()).contains("507", "\"logs/\"");
            s2.doctor().prepare("kv", "delete", "logs/a");
            full.clears();

            Fix invalid = s1.doctor().finds(Problem.INVALID_VALUES, "Correct or delete");
            assertThat(invalid.message()).contains("\"shop/a.json\" has invalid JSON at line 1, column 2");
            assertThat(s2.doctor().run("kv", "put", "shop/a.json", "[").output())
                    .contains("400", "invalid JSON");
            s2.doctor().prepare("kv", "put", "shop/a.json", "{}");
            invalid.clears();
        }
    }

    @Test
    @Cures({Problem.CONFIG_REJECTED, Problem.CONFIG_PENDING})
    void namesTheServiceThatRejectsOrIgnoresItsConfiguration() throws Exception {
        try (Node node = new Node(directory, "s1", "127.0.0.1");
                HttpClient http = HttpClient.newHttpClient()) {
            node.init().start();
            node.doctor().prepare("services", "register", "-name=shop");
            node.doctor().prepare("kv", "put", "shop/size", "none");
            URI api = URI.create("http://127.0.0.1:" + node.port("http") + "/v1/");
            String index = http.send(
                            HttpRequest.newBuilder(api.resolve("kv/shop/?recurse"))
                                    .header("X-Consul-Token", node.token())
                                    .build(),
                            BodyHandlers.discarding())
                    .headers()
                    .firstValue("X-Consul-Index")
                    .orElseThrow();
            String report = "{\"ServiceID\": \"shop\", \"Prefix\": \"shop/\", \"Status\": \"rejected\", \"Index\": "
                    + index + "}";
            HttpRequest put = HttpRequest.newBuilder(api.resolve("praetor/config-reports"))
                    .header("X-Consul-Token", node.token())
                    .PUT(HttpRequest.BodyPublishers.ofString(report))
                    .build();
            assertThat(http.send(put, BodyHandlers.ofString()).body()).startsWith("true");

            Fix rejected = node.doctor().finds(Problem.CONFIG_REJECTED, "Correct the values");
            assertThat(rejected.message())
                    .isEqualTo("1 instance of \"shop\" rejected the configuration under \"shop/\"");
            node.doctor().prepare("kv", "put", "shop/size", "5");
            rejected.clears();

            Fix pending = node.doctor().finds(Problem.CONFIG_PENDING, "withdraw its report");
            assertThat(pending.message()).endsWith("\"shop\" on \"s1\" under \"shop/\"");
            http.send(
                    HttpRequest.newBuilder(api.resolve("praetor/config-reports?service-id=shop&prefix=shop/"))
                            .header("X-Consul-Token", node.token())
                            .DELETE()
                            .build(),
                    BodyHandlers.discarding());
            pending.clears();
        }
    }

    private static void assertRejected(Node node, String reason) {
        ExternalProgram.Result result = node.doctor().run("reload", "-adopt");
        assertThat(result.output()).startsWith("Error reloading: ").contains(reason);
        assertThat(result.status()).isEqualTo(1);
    }

    private String schedule(String destination) {
        return """
            snapshot_agent {
              embedded = true
              backup_destinations { local_storage = [{ path = "%s" }] }
            }
            """.formatted(directory.resolve(destination));
    }
}
