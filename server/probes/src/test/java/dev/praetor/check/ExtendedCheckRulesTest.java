package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.socket.HostPort;
import dev.praetor.build.Seed;
import dev.praetor.check.PostgresUrl.SslMode;
import java.net.MalformedURLException;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validation of the fields that Consul lacks. */
class ExtendedCheckRulesTest {

    private static @Nullable String violation(String fields) {
        return CheckRules.violation(
                Definitions.of("\"Interval\":\"1s\"," + fields).type());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "HTTP":"h","ExpectStatus":[200,99]                | ExpectStatus must contain codes from 100 to 599, not 99
        "HTTP":"h","expect_status":[600]                  | ExpectStatus must contain codes from 100 to 599, not 600
        "HTTP":"h","ExpectStatus":[null]                  | ExpectStatus must contain codes from 100 to 599, not 0
        "HTTP":"h","ExpectBody":"(s3cret"                 | ExpectBody is not a valid RE2 expression
        "HTTP":"h","expect_body":"(s3cret{999}){999}"     | ExpectBody is not a valid RE2 expression
        "TCP":"h:1","ExpectStatus":[200]                  | ExpectStatus can only be set for HTTP checks
        "TTL":"1s","ExpectBody":"s3cret"                  | ExpectBody can only be set for HTTP checks
        "HTTP":"h","Role":"primary"                       | Role can only be set for PostgreSQL checks
        "PostgreSQL":"postgres://u@h","Role":"master"     | Role must be "primary" or "replica", not "master"
        "PostgreSQL":"postgres://u@h","MaxLag":"1s"       | MaxLag can only be set for PostgreSQL checks with the Role
        "PostgreSQL":"postgres://u@h","max_lag":"-1s"     | MaxLag must be positive, not -1s
        "PostgreSQL":"postgres://u@h","TCP":"h:1"         | PostgreSQL cannot be combined
        "PostgreSQL":"postgres://u@h","Interval":"0s"     | Interval must be > 0 for PostgreSQL checks
        "PostgreSQL":"host=h password=s3cret"             | PostgreSQL URL must have the form
        "PostgreSQL":"jdbc:postgresql://u:s3cret@h"       | PostgreSQL URL must have the form
        "PostgreSQL":"postgres://u:a@s3cret/b@h"          | PostgreSQL URL must have the form
        "PostgreSQL":"postgres://u:s3cret%@h"             | PostgreSQL URL must have the form
        "PostgreSQL":"postgres://h/db"                    | PostgreSQL URL has no user
        "PostgreSQL":"postgres://u:s3cret@/db"            | PostgreSQL URL must name exactly one host
        "PostgreSQL":"postgres://u@a:1,b:2/db"            | PostgreSQL URL must name exactly one host
        "PostgreSQL":"postgres://u@h:70000"               | PostgreSQL URL has the invalid port 70000
        "PostgreSQL":"postgres://u%00options@h"           | PostgreSQL URL must not contain %00
        "PostgreSQL":"postgres://u@h?password=s3cret"     | PostgreSQL URL supports only the parameter sslmode
        "PostgreSQL":"postgres://u@h?sslrootcert=ca.pem"  | PostgreSQL URL supports only the parameter sslmode
        "PostgreSQL":"postgres://u@h?sslmode=verify-ca"   | PostgreSQL URL supports only the parameter sslmode
        "PostgreSQL":"postgres://u@h?sslmode=verify-full","TLSSkipVerify":true | TLSSkipVerify cannot be set
        """)
    void errorNamesTheFieldButNoSecret(String fields, String error) {
        assertThat(violation(fields)).startsWith(error).doesNotContain("s3cret");
        assertThat(Definitions.of(fields).type().toString()).doesNotContain("s3cret");
    }

    @Test
    void limitsAreInclusiveAndCountBytes() {
        String fields = "\"HTTP\":\"h\",\"ExpectStatus\":[100,599],\"ExpectBody\":\"" + "é".repeat(512);
        assertThat(violation(fields + "\"")).isNull();
        assertThat(violation(fields + "x\"")).isEqualTo("ExpectBody has 1025 bytes; the limit is 1024");
    }

    @Test
    void urlHasTheDefaultsAndEscapesOfLibpq() throws MalformedURLException {
        assertThat(PostgresUrl.parse("postgresql://app@db_1"))
                .isEqualTo(new PostgresUrl(new HostPort("db_1", 5432), "app", "", "app", SslMode.PREFER));
        assertThat(PostgresUrl.parse("postgres://a%40b:p+%2F:é@[::1]:1/my%20db?sslmode=require"))
                .isEqualTo(new PostgresUrl(new HostPort("::1", 1), "a@b", "p+/:é", "my db", SslMode.REQUIRE));
    }

    @Test
    void unescapedCharactersNeverRevealThePassword() {
        Random random = new Random(Seed.VALUE);
        String[] parts = {"s3cret", "@", "/", ":", "?", "#", "%", "[", "]", "1", " ", "\n", "&", "=", "é", "-"};
        for (int run = 0; run < 5_000; run++) {
            StringBuilder url = new StringBuilder("postgres://user:");
            random.ints(random.nextInt(7), 0, parts.length).forEach(part -> url.append(parts[part]));
            try {
                PostgresUrl parsed = PostgresUrl.parse(url + "@host/db");
                assertThat(parsed.user() + "@" + parsed + "/" + parsed.database())
                        .isEqualTo("user@host:5432/db");
            } catch (MalformedURLException rejected) {
                assertThat(rejected.getMessage()).doesNotContain("s3cret");
            }
        }
    }
}
