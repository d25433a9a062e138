package dev.praetor.agent.discover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.json.JsonTree;
import dev.praetor.base.tls.EphemeralCa;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenStackProviderTest {

    private static final String PASSWORD = " project_id=p user_name=u password=s3cr3t";
    private static final String ONE_SERVER = "{\"servers\": [" + server("a", "server", "10.0.0.1") + "]}";

    private final MockCloud cloud = MockCloud.http();

    @AfterEach
    void close() {
        cloud.close();
    }

    private static String entry(MockCloud cloud) {
        return "provider=os tag_key=role tag_value=server metadata_url=" + cloud.url();
    }

    private String entry(String authPath) {
        return entry(cloud) + " auth_url=" + cloud.url() + authPath;
    }

    private static void issueV3(MockCloud cloud) {
        cloud.respondWith(201, """
            {"token": {"catalog": [
              {"type": "image", "endpoints": [{"interface": "public", "region": "RegionOne", "url": "BASE/image"}]},
              {"type": "compute", "endpoints": [
                {"interface": "internal", "region": "RegionOne", "url": "BASE/internal"},
                {"interface": "public", "region_id": "west", "url": "BASE/west/"},
                {"interface": "public", "region": "RegionOne", "url": "BASE/v2.1"}]}]}}
            """.replace("BASE", cloud.url()), "X-Subject-Token", "issued-s3cr3t");
    }

    private void issueV2() {
        cloud.respond("""
            {"access": {"token": {"id": "issued-s3cr3t"}, "serviceCatalog": [{"type": "compute", "endpoints": [
              {"region": "west", "publicURL": "BASE/west"},
              {"region": "RegionOne", "internalURL": "BASE/internal", "publicURL": "BASE/v2/p"}]}]}}
            """.replace("BASE", cloud.url()));
    }

    private static String server(String id, String role, String ip) {
        return """
            {"id": "%s", "metadata": {"role": "%s"}, "addresses": {"private": [
              {"OS-EXT-IPS:type": "floating", "addr": "192.0.2.1"}, {"OS-EXT-IPS:type": "fixed", "addr": "%s"}]}}
            """.formatted(id, role, ip);
    }

    private void assertAuth(int request, String expected) {
        assertThat(JsonTree.parse(cloud.requests.get(request).body().getBytes(UTF_8)))
                .isEqualTo(JsonTree.parse(("{\"auth\": " + expected + "}").getBytes(UTF_8)));
    }

    @Test
    void readsAllPagesFromTheCatalogsServer() throws IOException {
        issueV3(cloud);
        cloud.respond(
                "{\"servers\": [%s, %s], \"servers_links\": [{\"rel\": \"next\", \"href\": \"https://other.invalid/\"}]}"
                        .formatted(server("a", "server", "10.0.0.1"), server("b", "client", "10.0.0.9")),
                "{\"servers\": [" + server("c", "server", "fd00::2") + "]}");

        assertThat(cloud.discover(entry("/identity/v3/") + PASSWORD + " domain_name=corp"))
                .containsExactly("10.0.0.1", "fd00::2");

        assertThat(cloud.requests)
                .extracting(MockCloud.Received::path)
                .containsExactly("/identity/v3/auth/tokens", "/v2.1/servers/detail", "/v2.1/servers/detail");
        assertAuth(0, """
            {"identity": {"methods": ["password"],
                          "password": {"user": {"name": "u", "password": "s3cr3t", "domain": {"name": "corp"}}}},
             "scope": {"project": {"id": "p"}}}
            """);
        assertThat(cloud.requests.getLast().header("X-Auth-Token")).isEqualTo("issued-s3cr3t");
        assertThat(cloud.requests.getLast().parameters())
                .isEqualTo(Map.of("status", "ACTIVE", "limit", "200", "marker", "b"));
    }

    @ParameterizedTest
    @CsvSource({
        "OS_DOMAIN_ID, '', id, d",
        "OS_DOMAIN_NAME, '', name, d",
        "OS_USER_DOMAIN_ID, '', id, d",
        "OS_USER_DOMAIN_NAME, '', name, d",
        "OS_DOMAIN_ID, domain_name=own, name, own",
        "UNRELATED, '', id, default"
    })
    void variablesAreTheDefaults(String variable, String keys, String field, String domain) throws IOException {
        cloud.variables.putAll(Map.of(
                "OS_AUTH_URL", cloud.url() + "/v3",
                "OS_USERNAME", "u",
                "OS_PASSWORD", "s3cr3t",
                "OS_PROJECT_ID", "p",
                "OS_REGION_NAME", "west"));
        cloud.variables.put(variable, "d");
        issueV3(cloud);
        cloud.respond(ONE_SERVER);

        assertThat(cloud.discover(entry(cloud) + " " + keys)).containsExactly("10.0.0.1");

        assertAuth(0, """
            {"identity": {"methods": ["password"],
                          "password": {"user": {"name": "u", "password": "s3cr3t", "domain": {"%s": "%s"}}}},
             "scope": {"project": {"id": "p"}}}
            """.formatted(field, domain));
        assertThat(cloud.requests.getLast().path()).isEqualTo("/west/servers/detail");
    }

    @Test
    void findsTheVersionAndTheProject() throws IOException {
        cloud.variables.put("OS_AUTH_TOKEN", "s3cr3t");
        cloud.fail(300, """
            {"versions": {"values": [{"id": "v2.0", "status": "stable"},
              {"id": "v3.14", "status": "stable", "links": [{"rel": "self", "href": "https://other.invalid/v3/"}]}]}}
            """, "");
        cloud.respond("{\"project_id\": \"own\"}");
        issueV3(cloud);
        cloud.respond(ONE_SERVER);

        assertThat(cloud.discover(entry(""))).containsExactly("10.0.0.1");

        assertThat(cloud.requests)
                .extracting(MockCloud.Received::path)
                .containsExactly("/", "/openstack/latest/meta_data.json", "/v3/auth/tokens", "/v2.1/servers/detail");
        assertAuth(2, """
            {"identity": {"methods": ["token"], "token": {"id": "s3cr3t"}}, "scope": {"project": {"id": "own"}}}
            """);
    }

    @Test
    void applicationCredentialHasNoScope() throws IOException {
        issueV3(cloud);
        cloud.respond(ONE_SERVER);

        assertThat(cloud.discover(entry("/v3") + " application_credential_id=a application_credential_secret=s3cr3t"))
                .containsExactly("10.0.0.1");

        assertAuth(0, """
            {"identity": {"methods": ["application_credential"], "application_credential": {"id": "a", "secret": "s3cr3t"}}}
            """);
    }

    @Test
    void logsInToVersion2() throws IOException {
        issueV2();
        cloud.respond(ONE_SERVER, """
            {"versions": {"values": [{"id": "v3.0", "status": "experimental"}, {"id": "v2.0", "status": "CURRENT"}]}}
            """);
        issueV2();
        cloud.respond(ONE_SERVER);

        assertThat(cloud.discover(entry("/v2.0") + PASSWORD)).containsExactly("10.0.0.1");
        assertThat(cloud.discover(entry("/") + " project_id=p token=s3cr3t region=west"))
                .containsExactly("10.0.0.1");

        assertThat(cloud.requests)
                .extracting(MockCloud.Received::path)
                .containsExactly("/v2.0/tokens", "/v2/p/servers/detail", "/", "/v2.0/tokens", "/west/servers/detail");
        assertAuth(
                0, "{\"tenantId\": \"p\", \"passwordCredentials\": {\"username\": \"u\", \"password\": \"s3cr3t\"}}");
        assertAuth(3, "{\"tenantId\": \"p\", \"token\": {\"id\": \"s3cr3t\"}}");
        assertThat(cloud.requests.getLast().header("X-Auth-Token")).isEqualTo("issued-s3cr3t");
    }

    @Test
    void verifiesCertificatesUnlessInsecure() throws Exception {
        try (MockCloud secure = MockCloud.https(new EphemeralCa("cloud"), false)) {
            String entry = entry(secure) + PASSWORD + " auth_url=" + secure.url() + "/v3";
            issueV3(secure);
            secure.respond(ONE_SERVER);

            assertThatThrownBy(() -> secure.discover(entry)).hasMessageContaining("certificate");
            assertThatThrownBy(() -> secure.discover(entry + " insecure=false")).hasMessageContaining("certificate");
            assertThatThrownBy(() -> secure.discover(entry + " insecure=never"))
                    .hasMessageContaining("must be true or false, not \"never\"");
            assertThat(secure.requests).isEmpty();
            assertThat(secure.discover(entry + " insecure=yes")).containsExactly("10.0.0.1");
        }
    }

    @Test
    void errorsSayWhatFailedWithoutSecrets() {
        String entry = entry("/v3") + PASSWORD;
        cloud.fail(401, "{\"error\": {\"code\": 401, \"message\": \"Wrong password s3cr3t\"}}", "");
        assertThatThrownBy(() -> cloud.discover(entry)).hasMessageEndingWith("Wrong password hidden");

        issueV3(cloud);
        cloud.fail(403, "{\"forbidden\": {\"code\": 403, \"message\": \"Policy denies issued-s3cr3t\"}}", "");
        assertThatThrownBy(() -> cloud.discover(entry)).hasMessageEndingWith("Policy denies hidden");

        issueV3(cloud);
        assertThatThrownBy(() -> cloud.discover(entry + " region=east"))
                .hasMessageEndingWith("in region \"east\"; set region to one of RegionOne, west");

        cloud.respond("{}");
        assertThatThrownBy(() -> cloud.discover(entry)).hasMessageEndingWith("the response has no token");

        cloud.respond("{}");
        assertThatThrownBy(() -> cloud.discover(entry("/v3") + " token=s3cr3t"))
                .hasMessageContaining("project_id is not set");

        assertThatThrownBy(() -> cloud.discover(entry("/v3") + " password=s3cr3t"))
                .hasMessageContaining("set user_name and password");
        assertThatThrownBy(() -> cloud.discover(entry(cloud) + PASSWORD))
                .hasMessage("discover-os: auth_url or OS_AUTH_URL is required");
    }
}
