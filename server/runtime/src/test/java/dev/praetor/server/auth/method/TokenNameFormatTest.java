package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.acl.ACLAuthMethodBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TokenNameFormatTest {

    private static String name(String format) throws MethodException {
        return TokenNameFormat.apply(
                new ACLAuthMethodBuilder()
                        .name("ci")
                        .type("jwt")
                        .tokenNameFormat(format)
                        .build(),
                new Identity("ada", "", Map.of(), Map.of("value.user", "ada")));
    }

    @Test
    void interpolatesTheMethodAndTheIdentity() throws MethodException {
        assertThat(name("${auth_method_type}-${auth_method_name}: ${value.user}"))
                .isEqualTo("jwt-ci: ada");
        assertThat(name("")).isEmpty();
    }

    @Test
    void namesAnUnknownVariable() {
        assertThatThrownBy(() -> name("${value.team}")).hasMessageContainingAll("TokenNameFormat", "value.team");
    }
}
