package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PathSecretsTest {

    private static final String UUID = "6f1e7a52-3a0e-4d0c-9d55-0f2b1c7e8a11";

    @ParameterizedTest
    @CsvSource({
        "/v1/agent/join/, ptj1_AQADZGMxAAZjb25zdWwBAA0xMC4wLjAuMTo4NTAx, hidden",
        "/v1/peering/, eyJDQSI6bnVsbCwiU2VydmVyQWRkcmVzc2VzIjpbIjEw/LjAuMC4xOjg1MDMiXX0=, hidden",
        "/v1/kv/, a?X-Consul-Token=s3cret, a?X-Consul-Token=hidden",
        "/v1/praetor/join-token/, 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08, hidden",
        "/v1/acl/token/, " + UUID + "/" + UUID + ", " + UUID + "/hidden",
        "/v1/acl/token/, 6f1e7a52-3a0e-4d0c-9d55-0f2b1c7e8a1, hidden",
        "/v1/query/, " + UUID + "/execute, 6f1e7a52-hidden/execute",
        "'', /v1/acl/login/eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJ3ZWIifQ.c2ln, /v1/acl/login/hidden",
        "'', /v1/acl/tokn/" + UUID + "/clone, /v1/acl/tokn/hidden/clone"
    })
    void hidesSecrets(String route, String argument, String expected) {
        assertThat(new PathSecrets("hidden").hide(route + argument, route)).isEqualTo(route + expected);
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/kv/, locks/" + UUID,
        "/v1/kv/, keyJournalOfTheAccountingDepartment/2024",
        "/v1/session/renew/, " + UUID,
        "/v1/acl/token/, " + UUID + "/clone",
        "/v1/agent/token/, config_file_service_registration",
        "/v1/praetor/join-token/, 9f86d081884c7d65",
        "/v1/query/, nearest-db/execute",
        "'', /v1/catalog/servces/web"
    })
    void keepsNamesAndPublicIds(String route, String argument) {
        assertThat(new PathSecrets("hidden").hide(route + argument, route)).isEqualTo(route + argument);
    }

    @ParameterizedTest
    @CsvSource({
        "dc=a%3Ftoken%3Ds3cret&stale, dc=hidden&stale",
        "x=%zz" + UUID + ", x=hidden",
        "note=MY-OWN-LONG-SECRET, note=hidden",
        "name=" + UUID + ", name=hidden",
        "prefix=jobs/" + UUID + ", prefix=jobs/" + UUID,
        "filter=Node%3D%3Da, filter=Node%3D%3Da"
    })
    void hidesSecretsButNotNamesInAQuery(String query, String expected) {
        assertThat(new PathSecrets("hidden").query(query, "my-own-long-secret")).isEqualTo(expected);
    }
}
