package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules apply to the values that the agent uses, not to their spelling in a file. */
class NormalizationTest {

    @Test
    void expectingOneServerIsBootstrapMode() throws ConfigException {
        NodeConfig node =
                ConfigFixture.dev("bootstrap = true", "bootstrap_expect = 1").node();

        assertThat(node.bootstrap()).isTrue();
        assertThat(node.bootstrapExpect()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "auto_encrypt { allow_tls = true }\n"
                        + "connect { enabled = false, enable_mesh_gateway_wan_federation = true }",
                "retry_join_wan = [\"\"]\nconnect { enable_mesh_gateway_wan_federation = true }",
                "primary_gateways = [\"\"]",
                "connect { ca_provider = \"vault\"\n"
                        + "ca_config { Token = \"t\", RootPKIPath = \"r\", intermediatepkipath = \"i\" } }"
            })
    void acceptsWhatIsValidAfterNormalization(String fragment) {
        assertThatCode(() -> ConfigFixture.dev(fragment)).doesNotThrowAnyException();
    }
}
