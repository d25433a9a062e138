package dev.praetor.envoy.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.envoy.type.Message;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeshTlsTest {

    @ParameterizedTest
    @CsvSource({
        "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA, ECDHE-ECDSA-AES128-SHA",
        "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, ECDHE-RSA-AES256-GCM-SHA384",
        "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256, ECDHE-RSA-CHACHA20-POLY1305",
        "TLS_RSA_WITH_AES_128_GCM_SHA256, AES128-GCM-SHA256",
        "TLS_RSA_WITH_AES_256_CBC_SHA, AES256-SHA"
    })
    void namesCipherSuitesAsEnvoyDoes(String iana, String expected) {
        assertThat(MeshTls.openSslName(iana)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'Incoming': {MIN}, 'Outgoing': {MIN}                         | true  | HYBRID  | TLSv1_3 HYBRID
        'Incoming': {MIN}, 'Outgoing': {MIN}                         | false | null    | TLSv1_3 null
        'Incoming': {MIN}                                            | true  | HYBRID  | TLSv1_3 HYBRID
        'Incoming': {MIN}                                            | false | null    | TLSv1_3 null
        'Outgoing': {MIN}                                            | true  | null    | TLSv1_3 HYBRID
        'Incoming': {MIN, 'ECDHCurves': ['P-256']}                   | true  | [P-256] | TLSv1_3 HYBRID
        'Incoming': {MIN}, 'Outgoing': {'ECDHCurves': ['X25519']}    | true  | HYBRID  | TLSv1_3 [X25519]
        'Incoming': {MIN}, 'Outgoing': {'TLSMaxVersion': 'TLSv1_2'}  | true  | HYBRID  | TLSv1_2 null
        'Incoming': {'TLSMinVersion': 'TLSv1_2'}                     | true  | null    | null null
        'Incoming': {'ECDHCurves': ['X25519MLKEM768']}               | true  | [X25519MLKEM768] | TLSv1_3 [X25519MLKEM768, P-256]
        'Incoming': {MIN, 'ECDHCurves': ['X25519MLKEM768']}          | false | [X25519MLKEM768] | TLSv1_3 [X25519MLKEM768, P-256]
        'Outgoing': {'ECDHCurves': ['X25519MLKEM768']}               | true  | [X25519MLKEM768, P-256] | TLSv1_3 [X25519MLKEM768]
        'Incoming': {'ECDHCurves': ['P-384']}                        | true  | [P-384] | null [P-384, P-256]
        'Incoming': {'ECDHCurves': ['X25519']}                       | true  | [X25519] | null null
        'Incoming': {'CipherSuites': ['TLS_RSA_WITH_AES_128_CBC_SHA']} | true | null   | TLSv1_3 null
        """)
    void choosesDefaultsThatFitTheOtherSideAndPreferPostQuantumKeyExchange(
            String tls, boolean supported, String server, String client) {
        String entry =
                "{'config': {'Kind': 'mesh', 'TLS': {" + tls.replace("MIN", "'TLSMinVersion': 'TLSv1_3'") + "}}}";
        Reader reader = Scenario.ofSteps(entry.replace('\'', '"'))
                .override(new Input.PostQuantum(), () -> supported)
                .evaluator();
        MeshTls web = new MeshTls("web", true);
        String path = "typed_config.common_tls_context.tls_params";
        Message incoming =
                web.downstreamSocket(reader, List.of(), List.of(), List.of()).message(path);
        Message outgoing = web.upstreamSocket(reader, "db", List.of()).message(path);

        assertThat(curves(incoming)).isEqualTo(server);
        assertThat(outgoing.get("tls_maximum_protocol_version") + " " + curves(outgoing))
                .isEqualTo(client);
    }

    private static String curves(Message parameters) {
        return String.valueOf(parameters.get("ecdh_curves"))
                .replace("[]", "null")
                .replace("[X25519MLKEM768, X25519, P-256]", "HYBRID");
    }
}
