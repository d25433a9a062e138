package dev.praetor.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Credentials are removed from URLs, and nothing else changes. */
class RedactedUrlTest {

    @ParameterizedTest
    @CsvSource({
        "http://user:pw@host/a, http://user:hidden@host/a",
        "https://user:p@w:x@[::1]:8443/a@b, https://user:hidden@[::1]:8443/a@b",
        "http://apitoken@host, http://hidden@host",
        "http://user:p/w#x@host/a, http://user:hidden@host/a",
        "user:pw@host:80/a, user:hidden@host:80/a",
        "http://host/?a=1&token=t&b=2, http://host/?a=hidden&token=hidden&b=hidden",
        "http://[::1]/users/@me?code=a@b&&bare&empty=, http://[::1]/users/@me?code=hidden&&hidden&empty=",
        "http://host/?%74oken=t&Access_Token=u, http://host/?%74oken=hidden&Access_Token=hidden",
        "http://host/?api-key=k&key=l&X-Amz-Signature=s, http://host/?api-key=hidden&key=hidden&X-Amz-Signature=hidden",
        "/next?%zz=1&password=p, /next?%zz=hidden&password=hidden"
    })
    void hidesCredentials(String url, String expected) {
        assertThat(RedactedUrl.of(url)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "?", "http://host:8080/health", "http://[::1]/users/@me", "http://host:80//a@b", "/kv/a:b@c"
            })
    void leavesOtherUrlsUnchanged(String url) {
        assertThat(RedactedUrl.of(url)).isEqualTo(url);
    }
}
