package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.http.WebRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CheckHttpRequestTest {

    private static final Map<String, List<String>> DEFINED =
            Map.of("cookie", List.of("c"), "X-Consul-Token", List.of("t"), "Host", List.of("virtual"));

    private static WebRequest redirect(String location) throws IOException {
        WebRequest first = CheckHttpRequest.of("PUT", "https://user:hush@a.test/x/y?token=hush", DEFINED, "body");
        return CheckHttpRequest.redirected(first, DEFINED, 307, location);
    }

    @Test
    void redirectWithinTheOriginKeepsCredentials() throws IOException {
        WebRequest next = redirect("../z");
        assertThat(next).hasToString("Put \"https://a.test/z\"");
        assertThat(next.host()).isEqualTo("virtual");
        assertThat(next.url().userInfo()).isEqualTo("user:hush");
        assertThat(next.headers()).containsKeys("cookie", "X-Consul-Token");
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://a.test/", "https://A.test:8443/", "http://a.test:8080/"})
    void redirectWithinTheHostKeepsCredentials(String location) throws IOException {
        WebRequest first = CheckHttpRequest.of("GET", "http://a.test/", DEFINED, "");
        assertThat(CheckHttpRequest.redirected(first, DEFINED, 301, location).headers())
                .containsKeys("cookie", "X-Consul-Token");
    }

    @ParameterizedTest
    @ValueSource(strings = {"//b.test/", "https://www.a.test/", "https://a.test@b.test/"})
    void redirectToAnotherHostCarriesNoCredentials(String location) throws IOException {
        WebRequest next = redirect(location);
        assertThat(next.host()).isEqualTo(next.url().authority());
        assertThat(next.url().userInfo()).doesNotContain("hush");
        assertThat(next.headers())
                .doesNotContainKeys("cookie", "X-Consul-Token")
                .containsEntry("Referer", List.of("https://a.test/x/y"));
    }

    @Test
    void redirectOutOfTlsCarriesNoCredentialsOrReferer() throws IOException {
        WebRequest next = redirect("http://a.test/");
        assertThat(next.url().userInfo()).isEmpty();
        assertThat(next.headers()).doesNotContainKeys("cookie", "X-Consul-Token", "Referer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://a.test/%zz?token=hush", "http://user:hush/more@a.test/"})
    void parseErrorsShowNoSecrets(String url) {
        assertThatThrownBy(() -> CheckHttpRequest.of("GET", url, Map.of(), ""))
                .hasMessageStartingWith("parse ")
                .hasMessageNotContaining("hush");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://[::1%25lo]:81/", "http://[::1%lo]:81/"})
    void acceptsAnIpv6Zone(String url) throws IOException {
        assertThat(CheckHttpRequest.of("GET", url, Map.of(), "").url().host()).isEqualTo("::1%lo");
    }
}
