package dev.praetor.agent.discover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.go.GoQuote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AzureProviderTest {

    private static final String TOKEN = "{\"access_token\": \"t0ken\"}";
    private static final String CREDENTIALS =
            " tenant_id=t client_id=c subscription_id=s secret_access_key=\"s3cr3t+=\"";

    @TempDir
    private Path directory;

    private final MockCloud cloud = MockCloud.http();
    private final String entry = "provider=azure endpoint=" + cloud.url();

    @BeforeEach
    void useTheMock() {
        cloud.variables.put("AZURE_AUTHORITY_HOST", cloud.url() + "/");
        cloud.variables.put("AZURE_POD_IDENTITY_AUTHORITY_HOST", cloud.url());
    }

    @AfterEach
    void close() {
        cloud.close();
    }

    private static String nic(String ip, String role) {
        return "{\"tags\": {\"Role\": \"%s\"}, \"properties\": {\"ipConfigurations\": [{\"properties\": {\"privateIPAddress\": \"%s\"}}, {}]}}"
                .formatted(role, ip);
    }

    private static String page(String nextLink, String... nics) {
        return "{\"value\": [" + String.join(",", nics) + "], \"nextLink\": "
                + (nextLink.isEmpty() ? "null" : GoQuote.quote(nextLink)) + "}";
    }

    @ParameterizedTest
    @ValueSource(strings = {"tag_name", "tag_key"})
    void readsAllPagesOfTaggedInterfaces(String key) throws IOException {
        cloud.respond(
                TOKEN,
                page(cloud.url() + "/next?$skipToken=a%3D", nic("10.0.0.1", "server"), nic("10.0.0.9", "Server")),
                page(cloud.url() + "/last"),
                page("", nic("10.0.0.2", "server")));

        assertThat(cloud.discover(entry + CREDENTIALS + " " + key + "=role tag_value=server"))
                .containsExactly("10.0.0.1", "10.0.0.2");

        assertThat(cloud.requests)
                .extracting(MockCloud.Received::path)
                .containsExactly(
                        "/t/oauth2/v2.0/token",
                        "/subscriptions/s/providers/Microsoft.Network/networkInterfaces",
                        "/next",
                        "/last");
        assertThat(cloud.requests.getFirst().parameters())
                .isEqualTo(Map.of(
                        "grant_type",
                        "client_credentials",
                        "client_id",
                        "c",
                        "client_secret",
                        "s3cr3t+=",
                        "scope",
                        cloud.url() + "/.default"));
        assertThat(cloud.requests.get(2).parameters()).containsEntry("$skipToken", "a=");
        assertThat(cloud.requests.getLast().header("Authorization")).isEqualTo("Bearer t0ken");
    }

    @Test
    void listsAScaleSetWithAManagedIdentity() throws IOException {
        cloud.respond("sub", TOKEN, page("", nic("10.0.0.1", "any")));

        assertThat(cloud.discover(entry + " resource_group=g vm_scale_set=v client_id=c"))
                .containsExactly("10.0.0.1");

        assertThat(cloud.requests)
                .extracting(MockCloud.Received::path)
                .containsExactly(
                        "/metadata/instance/compute/subscriptionId",
                        "/metadata/identity/oauth2/token",
                        "/subscriptions/sub/resourceGroups/g/providers/Microsoft.Compute/virtualMachineScaleSets/v/networkInterfaces");
        assertThat(cloud.requests.get(1).header("Metadata")).isEqualTo("true");
        assertThat(cloud.requests.get(1).parameters()).containsEntry("client_id", "c");
    }

    @Test
    void usesAWorkloadIdentityFromTheEnvironment() throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "jwt\n");
        cloud.variables.putAll(Map.of(
                "AZURE_TENANT_ID",
                "t",
                "AZURE_CLIENT_ID",
                "c",
                "ARM_SUBSCRIPTION_ID",
                "s",
                "AZURE_FEDERATED_TOKEN_FILE",
                file.toString()));
        cloud.respond(TOKEN, page(""));

        assertThat(cloud.discover(entry + " tag_name=a tag_value=b")).isEmpty();
        assertThat(cloud.requests.getFirst().parameters()).containsEntry("client_assertion", "jwt");

        Files.writeString(file, "\n");
        assertThatThrownBy(() -> cloud.discover(entry + " tag_name=a tag_value=b"))
                .hasMessageEndingWith(file + ": the token file is empty");
    }

    @Test
    void honorsAShortRetryAfterAndLeavesALongOneToTheNextAttempt() {
        cloud.respond(TOKEN);
        cloud.fail(429, "{}", "7");
        cloud.fail(429, "{\"error\": {\"code\": \"TooManyRequests\", \"message\": \"Slow down\"}}", "600");

        assertThatThrownBy(() -> cloud.discover(entry + CREDENTIALS + " tag_name=a tag_value=b"))
                .hasMessageEndingWith("TooManyRequests: Slow down");
        assertThat(cloud.sleeps).containsExactly(Duration.ofSeconds(7));
    }

    @Test
    void retriesAMissingResourceOnlyAtTheMetadataService() {
        cloud.fail(410, "{}", "");
        cloud.fail(404, "{}", "");
        cloud.respond(TOKEN);
        cloud.fail(408, "{}", "");
        cloud.fail(404, "{\"error\": {\"code\": \"SubscriptionNotFound\"}}", "");

        assertThatThrownBy(() -> cloud.discover(entry + " subscription_id=s tag_name=a tag_value=b"))
                .hasMessageEndingWith("SubscriptionNotFound");
        assertThat(cloud.requests).hasSize(5);
    }

    @Test
    void doesNotSendTheTokenToAnotherServer() {
        try (MockCloud other = MockCloud.http()) {
            cloud.respond(TOKEN, page(other.url() + "/next"));

            assertThatThrownBy(() -> cloud.discover(entry + CREDENTIALS + " tag_name=a tag_value=b"))
                    .hasMessageContaining("nextLink points to another server");
        }
    }

    @Test
    void failingProviderDoesNotHideOtherEntries() {
        cloud.respond(TOKEN, page("", nic("10.0.0.1", "server")));
        String ambiguous = entry + " tag_name=a tag_value=b vm_scale_set=v";

        assertThatThrownBy(() -> cloud.discover(ambiguous)).hasMessageContaining("set either tag_name");
        assertThat(cloud.discovery()
                        .resolve(List.of(ambiguous, "host:1", entry + CREDENTIALS + " tag_name=role tag_value=server")))
                .containsExactly("host:1", "10.0.0.1");
    }
}
