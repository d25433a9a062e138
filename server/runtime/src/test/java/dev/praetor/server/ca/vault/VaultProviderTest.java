package dev.praetor.server.ca.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.ServerNode;
import dev.praetor.server.ca.CaClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the provider against a real Vault in dev mode. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VaultProviderTest {

    private static final String ROOT_TOKEN = "test-root-token";

    private final HttpClient http = HttpClient.newHttpClient();
    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private final List<Process> processes = new ArrayList<>();
    private String address = "";
    private ServerNode node;
    private Path credentials;

    @BeforeAll
    void startVault(@TempDir Path directory) throws IOException {
        String binary = System.getenv("VAULT_BINARY");
        assumeTrue(binary != null, "VAULT_BINARY is not set");
        String listen;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listen = "127.0.0.1:" + free.getLocalPort();
        }
        address = "http://" + listen;
        Path log = directory.resolve("vault.log");
        processes.add(new ProcessBuilder(
                        binary,
                        "server",
                        "-dev",
                        "-dev-no-store-token",
                        "-dev-root-token-id=" + ROOT_TOKEN,
                        "-dev-listen-address=" + listen)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start());
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.readString(log).contains("Root Token:"));
    }

    @AfterAll
    void stopVault() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        http.close();
        timers.close();
    }

    @BeforeEach
    void startServer(@TempDir Path directory) {
        credentials = directory;
        node = ServerNode.start(
                CaClient.settings(Map.of("Address", address), directory.toString()), timers, (message, cause) -> {
                    throw new AssertionError(message, cause);
                });
        await().until(() -> node.consensus().leadership().leading());
    }

    @AfterEach
    void stopServer() {
        node.close();
    }

    @Test
    void rotatesFromTheBuiltInProviderThroughTwoVaultRootsAndBack() throws Exception {
        assertRotates("vault", settings("root-a", "signing", Map.of("Token", ROOT_TOKEN)));
        assertThat(activeRoot().name()).isEqualTo("Vault CA Primary Cert");
        // The same intermediate mount must switch to the new root.
        assertRotates(
                "vault",
                settings(
                        "root-b",
                        "signing",
                        Map.of("Token", ROOT_TOKEN, "PrivateKeyType", "rsa", "PrivateKeyBits", 2048L)));
        await().untilAsserted(() ->
                assertThat(vault("GET", "signing/keys?list=true", "")).containsOnlyOnce("is_default"));
        assertRotates("consul", Map.of());
        await().until(() -> !send("GET", "signing/keys?list=true", "").body().contains("key_name"));
        assertThat(vault("GET", "sys/mounts", "")).contains("\"root-a/\"", "\"root-b/\"");
    }

    @Test
    void leavesOtherIssuersInASharedPath() throws Exception {
        configure("vault", settings("root-s", "shared", Map.of("Token", ROOT_TOKEN)));
        vault(
                "PUT",
                "shared/root/generate/internal",
                "{\"common_name\": \"x\", \"issuer_name\": \"foreign\", \"key_type\": \"ec\"}");

        assertRotates("consul", Map.of());

        await().untilAsserted(() -> assertThat(
                        send("GET", "shared/issuers?list=true", "").body())
                .containsOnlyOnce("issuer_name")
                .contains("foreign"));
    }

    @Test
    void logsInAgainWhenItsTokenIsRevoked() throws Exception {
        vault(
                "PUT",
                "sys/policies/acl/all",
                "{\"policy\": \"path \\\"*\\\" { capabilities = [\\\"create\\\", \\\"read\\\", \\\"update\\\","
                        + " \\\"sudo\\\"] }\"}");
        vault("POST", "sys/auth/apps", "{\"type\": \"approle\"}");
        vault("POST", "auth/apps/role/mesh", "{\"token_policies\": \"all\", \"role_id\": \"mesh-role\"}");
        vault("POST", "auth/apps/role/mesh/custom-secret-id", "{\"secret_id\": \"mesh-secret\"}");
        Map<String, Object> files = Map.of(
                "role_id_file_path",
                        Files.writeString(credentials.resolve("role"), "mesh-role\n")
                                .toString(),
                "secret_id_file_path",
                        Files.writeString(credentials.resolve("secret"), "mesh-secret\n")
                                .toString());
        configure(
                "vault",
                settings(
                        "root-c",
                        "signing-c",
                        Map.of("AuthMethod", Map.of("Type", "approle", "MountPath", "apps", "Params", files))));

        vault("PUT", "sys/leases/revoke-prefix/auth/apps", "{\"sync\": true}");
        assertThat(CaClient.trusts(activeRoot(), leaf())).isTrue();
    }

    @Test
    void deniedRequestsDoNotUseUpASingleUseSecret() throws Exception {
        vault("POST", "sys/mounts/own-root", "{\"type\": \"pki\"}");
        vault("POST", "sys/mounts/own-signing", "{\"type\": \"pki\"}");
        vault("PUT", "sys/policies/acl/own", """
            {"policy": "path \\"own-*\\" { capabilities = [\\"create\\", \\"read\\", \\"update\\"] }"}
            """);
        vault("POST", "sys/auth/approle", "{\"type\": \"approle\"}");
        vault(
                "POST",
                "auth/approle/role/once",
                "{\"token_policies\": \"own\", \"role_id\": \"r\", \"secret_id_num_uses\": 1}");
        vault("POST", "auth/approle/role/once/custom-secret-id", "{\"secret_id\": \"s\"}");
        Map<String, Object> auth = Map.of("Type", "approle", "Params", Map.of("role_id", "r", "secret_id", "s"));
        assertRotates(
                "vault",
                settings("own-root", "own-signing", Map.of("AuthMethod", auth, "IntermediateCertTTL", "300h")));

        // Cross-signing needs the sudo capability.
        assertThatThrownBy(() -> configure("consul", Map.of())).hasMessageContaining("Vault returned 403");
    }

    @Test
    void keepsSigningWhenTheIntermediateIsReplacedOrRemoved() throws Exception {
        configure("vault", settings("root-f", "signing-f", Map.of("Token", ROOT_TOKEN)));
        vault(
                "PUT",
                "signing-f/root/generate/internal",
                "{\"common_name\": \"x\", \"issuer_name\": \"foreign\", \"key_type\": \"ec\"}");
        vault("PUT", "signing-f/config/issuers", "{\"default\": \"foreign\"}");
        assertThat(CaClient.trusts(activeRoot(), leaf())).isTrue();
        assertThat(vault("GET", "signing-f/issuers?list=true", "")).contains("foreign");

        vault("DELETE", "sys/mounts/signing-f", "");
        assertThat(CaClient.trusts(activeRoot(), leaf())).isTrue();
    }

    @Test
    void failedRotationKeepsThePublishedIntermediate() throws Exception {
        configure("vault", settings("root-h", "signing-h", Map.of("Token", ROOT_TOKEN)));
        String published =
                Certificate.parse(vault("GET", "signing-h/ca/pem", "")).serialText();
        vault("DELETE", "sys/mounts/root-h", "");

        assertThatThrownBy(() -> configure("vault", settings("root-i", "signing-h", Map.of("Token", ROOT_TOKEN))))
                .hasMessageContaining("cross-sign");
        assertThat(vault("GET", "signing-h/issuers?list=true", "")).contains(published);
    }

    @Test
    void rejectsACredentialFileOutsideTheAllowedDirectories(@TempDir Path other) throws IOException {
        String file = Files.writeString(other.resolve("token"), "unrelated").toString();
        Map<String, Object> auth = Map.of("Type", "kubernetes", "Params", Map.of("role", "r", "token_path", file));
        assertThatThrownBy(() -> configure("vault", settings("root-g", "signing-g", Map.of("AuthMethod", auth))))
                .hasMessageContaining("connect.ca_credential_dirs");
    }

    @Test
    void renewsItsToken() throws Exception {
        vault("POST", "auth/token/create", "{\"id\": \"periodic\", \"period\": \"10s\"}");
        configure("vault", settings("root-d", "signing-d", Map.of("Token", "periodic")));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> vault("POST", "auth/token/lookup", "{\"token\": \"periodic\"}")
                        .contains("last_renewal_time"));
    }

    @Test
    void keepsTheCurrentRootIfVaultRejectsTheToken() {
        CARoot before = activeRoot();
        assertThatThrownBy(() -> configure("vault", settings("root-e", "signing-e", Map.of("Token", "wrong-secret"))))
                .hasMessageContaining("Vault returned 403")
                .hasMessageNotContaining("wrong-secret");
        assertThat(activeRoot()).isEqualTo(before);
    }

    private void assertRotates(String provider, Map<String, Object> settings) throws GeneralSecurityException {
        CARoot old = activeRoot();
        configure(provider, settings);
        IssuedCert leaf = leaf();
        assertThat(activeRoot().id()).isNotEqualTo(old.id());
        assertThat(CaClient.trusts(activeRoot(), leaf)).as("new root").isTrue();
        assertThat(CaClient.trusts(old, leaf)).as("old root").isTrue();
    }

    private Map<String, Object> settings(String root, String intermediate, Map<String, Object> others) {
        Map<String, Object> settings = new HashMap<>(others);
        settings.putAll(Map.of("Address", address, "RootPKIPath", root, "IntermediatePKIPath", intermediate));
        return settings;
    }

    private void configure(String provider, Map<String, Object> settings) {
        call(ConnectCaMethods.CONFIGURATION_SET, CaClient.configuration(provider, settings, false));
    }

    private CARoot activeRoot() {
        return Objects.requireNonNull(
                call(ConnectCaMethods.ROOTS, CaClient.READ).active());
    }

    private IssuedCert leaf() {
        String trustDomain = call(ConnectCaMethods.ROOTS, CaClient.READ).trustDomain();
        return call(ConnectCaMethods.SIGN, CaClient.request(new SpiffeId.Service(trustDomain, "dc1", "web")));
    }

    private <Q, R> R call(Method<Q, R> method, Q request) {
        CompletableFuture<R> result = new CompletableFuture<>();
        node.router().call(method, request, Caller.SELF).whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Success<RpcResponse<R>>(RpcResponse<R> response) -> result.complete(response.value());
                case Outcome.Failure<RpcResponse<R>>(Throwable cause) -> result.completeExceptionally(cause);
            }
        });
        return result.join();
    }

    private String vault(String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = send(method, path, body);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return response.body();
    }

    private HttpResponse<String> send(String method, String path, String body)
            throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create(address + "/v1/" + path))
                        .header("X-Vault-Token", ROOT_TOKEN)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
