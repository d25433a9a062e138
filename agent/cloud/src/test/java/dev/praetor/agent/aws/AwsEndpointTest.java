package dev.praetor.agent.aws;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AwsEndpointTest {

    @ParameterizedTest
    @CsvSource({
        "http://0.0.0.0:9000,http://127.0.0.1:9000",
        "https://[::]/s3,https://[::1]/s3",
        "http://10.0.0.0:9000,http://10.0.0.0:9000"
    })
    void wildcardAddressMeansLoopback(String configured, String dialed) {
        assertThat(AwsHttp.endpoint(configured)).hasToString(dialed);
    }
}
