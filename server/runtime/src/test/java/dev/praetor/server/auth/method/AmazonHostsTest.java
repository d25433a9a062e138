package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.http.Url;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Validates addresses only and sends no requests. */
class AmazonHostsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://sts.amazonaws.com/",
                "https://sts-fips.us-east-1.amazonaws.com/",
                "https://sts.eu-west-1.amazonaws.com/x?y",
                "https://sts.cn-north-1.amazonaws.com.cn:443/"
            })
    void acceptsTheServicesEndpoints(String url) throws MethodException {
        Url endpoint = AmazonHosts.endpoint(MethodUrls.parse(url), "sts");
        assertThat(endpoint.path() + endpoint.query()).isEmpty();
        assertThat(endpoint.host()).isEqualTo(MethodUrls.parse(url).host());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://sts.amazonaws.com/",
                "https://sts.amazonaws.com:8443/",
                "https://iam.amazonaws.com/",
                "https://sts.amazonaws.com.example/",
                "https://sts.example/sts.amazonaws.com",
                "https://example#sts.amazonaws.com",
                "https://sts.a.b.amazonaws.com/",
                "https://127.0.0.1/",
                "https://sts.amazonaws.com@127.0.0.1/"
            })
    void rejectsOtherAddresses(String url) throws MethodException {
        Url signed = MethodUrls.parse(url);
        assertThatThrownBy(() -> AmazonHosts.endpoint(signed, "sts"))
                .isInstanceOf(MethodException.class)
                .hasMessageContaining("invalid request URL");
    }
}
