package dev.praetor.agent.discover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GceProviderTest {

    private static final String TOKEN = "{\"access_token\": \"t0ken\"}";

    @TempDir
    private Path directory;

    private final MockCloud cloud = MockCloud.http();
    private final String entry = "provider=gce tag_value=consul endpoint=" + cloud.url();

    @BeforeEach
    void useTheMockMetadataServer() {
        cloud.variables.put("GCE_METADATA_HOST", "127.0.0.1:" + cloud.port());
    }

    @AfterEach
    void close() {
        cloud.close();
    }

    private static String instance(String ip, String tag, String status) {
        return """
            {"status": "%s", "tags": {"items": ["other", "%s"]}, "labels": {"ip": "%s"},
             "networkInterfaces": [{"networkIP": "%3$s"}, {"networkIP": "10.9.9.9"}]}
            """.formatted(status, tag, ip);
    }

    private static String page(String zone, String nextToken, String... instances) {
        return "{\"nextPageToken\": \"%s\", \"items\": {\"zones/empty\": {}, \"zones/%s\": {\"instances\": [%s]}}}"
                .formatted(nextToken, zone, String.join(",", instances));
    }

    @Test
    void readsAllPagesWithTheInstancesProjectAndAccount() throws IOException {
        cloud.respond(
                "my-project",
                TOKEN,
                page(
                        "us-west1-a",
                        "p2",
                        instance("10.0.0.1", "consul", "RUNNING"),
                        instance("10.0.0.7", "consul-client", "RUNNING"),
                        instance("10.0.0.8", "consul", "TERMINATED")),
                page("not-us-west1-a", "p3", instance("10.0.0.9", "consul", "RUNNING")),
                page("us-west1-b", "", instance("10.0.0.2", "consul", "RUNNING")));

        assertThat(cloud.discover(entry + " zone_pattern=us-west1-.*")).containsExactly("10.0.0.1", "10.0.0.2");

        assertThat(cloud.requests.subList(0, 2))
                .allMatch(request -> request.header("Metadata-Flavor").equals("Google"))
                .extracting(MockCloud.Received::path)
                .containsExactly(
                        "/computeMetadata/v1/project/project-id",
                        "/computeMetadata/v1/instance/service-accounts/default/token");
        assertThat(cloud.requests.subList(2, 5))
                .allMatch(request -> request.path().equals("/compute/v1/projects/my-project/aggregated/instances"))
                .allMatch(request -> request.header("Authorization").equals("Bearer t0ken"))
                .extracting(request -> request.parameters().get("pageToken"))
                .containsExactly(null, "p2", "p3");
    }

    @Test
    void serviceAccountSignsAnAssertionAndNeedsNoMetadata() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair keys = generator.generateKeyPair();
        String pem = "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(keys.getPrivate().getEncoded())
                + "\n-----END PRIVATE KEY-----\n";
        Path file = Files.write(
                directory.resolve("key.json"),
                JsonWriter.encode(
                        Map.of(
                                "type",
                                "service_account",
                                "client_email",
                                "a@b",
                                "private_key",
                                pem,
                                "token_uri",
                                cloud.url() + "/token"),
                        Codecs.ANY));
        cloud.respond(
                TOKEN,
                page("z", "", instance("10.0.0.1", "consul", "RUNNING"), instance("10.0.0.2", "consul", "RUNNING")));

        assertThat(cloud.discover(entry + " project_name=p label_key=ip label_value=10.0.0.2 credentials_file=" + file))
                .containsExactly("10.0.0.2");

        assertThat(cloud.requests).hasSize(2);
        String[] jwt = cloud.requests.getFirst().parameters().get("assertion").split("\\.", -1);
        Signature verifier = Signature.getInstance("SHA256withRSA");
        verifier.initVerify(keys.getPublic());
        verifier.update((jwt[0] + "." + jwt[1]).getBytes(UTF_8));
        assertThat(verifier.verify(Base64.getUrlDecoder().decode(jwt[2]))).isTrue();
        JsonNode claims = JsonNode.parse(Base64.getUrlDecoder().decode(jwt[1]));
        assertThat(claims.text("iss")).isEqualTo("a@b");
        assertThat(claims.text("aud")).isEqualTo(cloud.url() + "/token");
        assertThat(Long.parseLong(claims.text("exp")) - Long.parseLong(claims.text("iat")))
                .isEqualTo(3600);
    }

    @Test
    void rejectedUserCredentialsAreReportedWithoutSecrets() throws IOException {
        Path file = Files.createDirectories(directory.resolve(".config/gcloud"))
                .resolve("application_default_credentials.json");
        Files.writeString(
                file,
                "{\"type\": \"authorized_user\", \"refresh_token\": \"r3fresh\", \"token_uri\": \"" + cloud.url()
                        + "/t\"}");
        cloud.variables.put("HOME", directory.toString());
        cloud.fail(400, "{\"error\": \"invalid_grant\", \"error_description\": \"r3fresh has expired\"}", "");

        assertThatThrownBy(() -> cloud.discover(entry + " project_name=p"))
                .hasMessageEndingWith("invalid_grant: hidden has expired");
        assertThat(cloud.requests.getFirst().parameters()).containsEntry("refresh_token", "r3fresh");
    }

    @Test
    void retriesA403OnlyForARateLimit() {
        cloud.respond(TOKEN);
        cloud.fail(403, "{\"error\": {\"errors\": [{\"reason\": \"rateLimitExceeded\"}]}}", "");
        cloud.fail(
                403, "{\"error\": {\"code\": 403, \"message\": \"Required 'compute.instances.list' permission\"}}", "");

        assertThatThrownBy(() -> cloud.discover(entry + " project_name=p"))
                .hasMessageContaining("compute.instances.list");
        assertThat(cloud.sleeps).hasSize(1);
    }

    @Test
    void rejectsInvalidKeysBeforeAnyRequest() {
        assertThatThrownBy(() -> cloud.discover("provider=gce")).hasMessage("discover-gce: tag_value is required");
        assertThatThrownBy(() -> cloud.discover(entry + " zone_pattern=("))
                .hasMessageContaining("invalid zone_pattern \"(\"");
        assertThat(cloud.requests).isEmpty();
    }
}
