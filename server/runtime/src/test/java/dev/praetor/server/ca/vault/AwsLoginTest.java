package dev.praetor.server.ca.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.protocol.settings.AwsSigner;
import dev.praetor.server.ca.provider.ConfigValues;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AwsLoginTest {

    private static VaultAuth read(Map<String, ?> params) {
        return VaultAuth.read(new ConfigValues(Map.of("Type", "aws", "Params", params)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"iam_http_request_method", "pkcs7", "identity"})
    void finishedLoginIsSentUnchanged(String key) throws IOException {
        Map<String, String> params = Map.of(key, "value", "role", "r", "type", "ec2", "nonce", "n");

        assertThat(read(params).loginData(AwsSigner.NONE).fields()).isEqualTo(params);
    }

    @Test
    void sendsOnlyTheSignedRequestAndTheRole() throws IOException {
        VaultAuth auth = read(Map.of("role", "r", "access_key", "a", "secret_key", "s", "max_retries", 3L));

        assertThat(auth.loginData(_ -> new AwsSigner.SignedRequest("url", Map.of("A", List.of("b")), "body"))
                        .fields())
                .isEqualTo(Map.of(
                        "role", "r",
                        "iam_http_request_method", "POST",
                        "iam_request_url", "dXJs",
                        "iam_request_headers", "eyJBIjpbImIiXX0=",
                        "iam_request_body", "Ym9keQ=="));
    }

    @ParameterizedTest
    @ValueSource(strings = {"us-east-1", "us-gov-west-1", "cn-northwest-1", "eusc-de-east-1", "aws-global"})
    void acceptsRegions(String region) {
        assertThat(AwsLogin.read(Map.of("region", region)).settings().region()).isEqualTo(region);
    }

    @ParameterizedTest
    @CsvSource({
        "type, ec2, the AWS login type \"ec2\" is not supported",
        "region, s3-us-west-2, invalid AWS region",
        "region, other.test/, invalid AWS region",
        "secret_key, s3cr3t, only one of access_key and secret_key",
        "header_value, 's3cr3t\nB: c', must be a string of one line"
    })
    void rejectsInvalidParameters(String key, String value, String message) {
        assertThatThrownBy(() -> read(Map.of(key, value)))
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cr3t");
    }
}
