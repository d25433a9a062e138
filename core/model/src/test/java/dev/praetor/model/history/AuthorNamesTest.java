package dev.praetor.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.ACLTokenBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorNamesTest {

    private static final String UUID = "5d1c0f7e-93ab-c2d4-71e6-0b8a4c39f215";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        deploy job                | deploy job
        team: payments (nightly)  | team: payments (nightly)
        sso:ada                   | token: sso:ada
        ' sso:ada'                | 'token:  sso:ada'
        ada@example.com (sso:ada) | token: ada@example.com (sso:ada)
        """)
    void aDescriptionCannotPassForALogin(String description, String name) {
        assertThat(AuthorNames.of(new ACLTokenBuilder().description(description).build()))
                .isEqualTo(name);
    }

    @Test
    void aReadableNameCannotPassForAnIdentity() {
        ACLTokenBuilder token =
                new ACLTokenBuilder().identity("sso:eve").identityName(AuthorNames.identityName("Ada (sso:ada)"));

        assertThat(AuthorNames.of(token.build())).isEqualTo("Ada _sso_ada_ (sso:eve)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replaces " + UUID + " | replaces <hidden>",
                "token: ci:" + UUID + " | token: ci:<hidden>",
                "token created via login: {\"pod\":\"p\"} | token created via login",
                "ada (sso:" + UUID + ") | ada (sso:" + UUID + ")"
            })
    void readersSeeNoPartThatCouldBeSecret(String name, String redacted) {
        assertThat(new Author("request", "id", name, "::1").redacted().description())
                .isEqualTo(redacted);
    }
}
