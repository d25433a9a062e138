package dev.praetor.agent.discover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.PemText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubernetesProviderTest {

    private static final EphemeralCa CA = new EphemeralCa("kubernetes");

    @TempDir
    private Path directory;

    private static String pod(String ip, String phase, String ready, String port) {
        return """
            {"metadata": {"name": "p", "annotations": {"consul.hashicorp.com/auto-join-port": "%s"}},
             "spec": {"containers": [{"ports": [{"name": "serf", "containerPort": 8301, "hostPort": 9301},
                                                {"name": "internal", "containerPort": 8302}]}]},
             "status": {"phase": "%s", "podIP": "%s", "hostIP": "192.0.2.1",
                        "conditions": [{"type": "Other", "status": "False"}, {"type": "Ready", "status": "%s"}]}}
            """.formatted(port, phase, ip, ready);
    }

    private static String ready(String ip, String port) {
        return pod(ip, "Running", "True", port);
    }

    private static String page(String next, String... pods) {
        return "{\"metadata\": {\"continue\": \"" + next + "\"}, \"items\": [" + String.join(",", pods) + "]}";
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** Writes a kubeconfig and returns the entry that uses it. */
    private String kubeconfig(MockCloud cloud, EphemeralCa ca, String user) throws IOException {
        return "provider=k8s kubeconfig="
                + Files.writeString(directory.resolve("config"), """
                    apiVersion: v1
                    current-context: prod
                    contexts:
                    - name: other
                      context: {cluster: missing, user: missing}
                    - name: prod
                      context: {cluster: c, user: u}
                    clusters:
                    - name: c
                      cluster:
                        server: %s
                        certificate-authority-data: %s
                    users:
                    - name: u
                      user: {%s}
                    """.formatted(
                                cloud.url(), base64(PemText.of(ca.certificate())), user));
    }

    @Test
    void listsReadyPodsOfAllPagesFromInsideTheCluster() throws Exception {
        try (MockCloud cloud = MockCloud.https(CA, false)) {
            Files.writeString(directory.resolve("ca.crt"), PemText.of(CA.certificate()));
            Files.writeString(directory.resolve("token"), "t0ken\n");
            cloud.serviceAccount(directory);
            cloud.variables.putAll(
                    Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", "" + cloud.port()));
            cloud.respond(
                    page(
                            "n1",
                            ready("10.0.0.1", ""),
                            pod("10.0.0.8", "Pending", "True", ""),
                            pod("10.0.0.9", "Running", "False", "")),
                    page("n2"),
                    page(
                            "",
                            ready("10.0.0.2", "serf"),
                            ready("2001:db8::1", "7000"),
                            ready("10.0.0.7", "unknown"),
                            ready("", "")));

            assertThat(cloud.discover("provider=k8s namespace=consul label_selector=\"app=consul,tier in (a, b)\""
                            + " field_selector=\"a!=b\""))
                    .containsExactly("10.0.0.1", "10.0.0.2:8301", "[2001:db8::1]:7000");

            assertThat(cloud.requests)
                    .extracting(request -> request.parameters().get("continue"))
                    .containsExactly(null, "n1", "n2");
            assertThat(cloud.requests).allSatisfy(request -> {
                assertThat(request.path()).isEqualTo("/api/v1/namespaces/consul/pods");
                assertThat(request.header("Authorization")).isEqualTo("Bearer t0ken");
                assertThat(request.parameters())
                        .containsEntry("labelSelector", "app=consul,tier in (a, b)")
                        .containsEntry("fieldSelector", "a!=b");
            });
        }
    }

    @Test
    void usesHostAddressesAndAClientCertificate() throws Exception {
        try (MockCloud cloud = MockCloud.https(CA, true)) {
            Identity client = CA.issue("client", "client");
            Files.writeString(
                    directory.resolve("client.pem"), PemText.of(client.chain().getFirst()));
            String key = "-----BEGIN PRIVATE KEY-----\n"
                    + Base64.getMimeEncoder().encodeToString(client.key().getEncoded())
                    + "\n-----END PRIVATE KEY-----\n";
            String entry = kubeconfig(cloud, CA, "client-certificate: client.pem, client-key-data: " + base64(key));
            cloud.respond(page("", ready("10.0.0.1", "serf"), ready("10.0.0.2", "internal")));

            assertThat(cloud.discover(entry + " host_network=true")).containsExactly("192.0.2.1:9301");
            assertThat(cloud.requests.getFirst().path()).isEqualTo("/api/v1/namespaces/default/pods");
        }
    }

    @Test
    void runsACredentialPluginFromKubeconfigInTheEnvironment() throws Exception {
        try (MockCloud cloud = MockCloud.https(CA, false)) {
            Path plugin = Files.writeString(
                    directory.resolve("plugin"),
                    "#!/bin/sh\necho \"{\\\"status\\\": {\\\"token\\\": \\\"$1-$NAME\\\"}}\"\n");
            Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwx------"));
            kubeconfig(cloud, CA, "exec: {command: ./plugin, args: [a], env: [{name: NAME, value: b}]}");
            cloud.variables.put("KUBECONFIG", directory.resolve("missing") + ":" + directory.resolve("config"));
            cloud.respond(page(""));

            assertThat(cloud.discover("provider=k8s")).isEmpty();
            assertThat(cloud.requests.getFirst().header("Authorization")).isEqualTo("Bearer a-b");
        }
    }

    @Test
    void expiredPageTokenFailsTheAttemptAndTheNextStartsOver() throws Exception {
        try (MockCloud cloud = MockCloud.https(CA, false)) {
            String entry = kubeconfig(cloud, CA, "token: t0ken");
            cloud.respond(page("old", ready("10.0.0.1", "")));
            cloud.fail(410, "{\"kind\": \"Status\", \"message\": \"The continue parameter is too old\"}", "");
            cloud.respond(page("", ready("10.0.0.2", "")));

            assertThatThrownBy(() -> cloud.discover(entry)).hasMessageEndingWith("too old");
            assertThat(cloud.discover(entry)).containsExactly("10.0.0.2");
            assertThat(cloud.requests.getLast().parameters()).doesNotContainKey("continue");
        }
    }

    @Test
    void sendsNoTokenToAServerFromAnotherCa() throws Exception {
        try (MockCloud cloud = MockCloud.https(CA, false)) {
            String entry = kubeconfig(cloud, new EphemeralCa("other"), "token: t0ken");

            assertThatThrownBy(() -> cloud.discover(entry)).hasMessageContaining("certificate");
            assertThat(cloud.requests).isEmpty();
        }
    }

    @Test
    void reportsUnusableConfigurationWithoutQuotingIt() throws Exception {
        try (MockCloud cloud = MockCloud.http()) {
            String malformed = kubeconfig(cloud, CA, "token: [t0ken");

            assertThatThrownBy(() -> cloud.discover(malformed))
                    .hasMessageContaining("config: invalid YAML at line 15")
                    .hasMessageNotContaining("t0ken");
            assertThatThrownBy(() -> cloud.discover("provider=k8s")).hasMessageContaining("no kubeconfig was found");
            assertThatThrownBy(() -> cloud.discover("provider=k8s host_network=yes"))
                    .hasMessageContaining("not \"yes\"");
        }
    }
}
