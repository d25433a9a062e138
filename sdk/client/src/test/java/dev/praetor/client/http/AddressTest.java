package dev.praetor.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.praetor.client.tls.ServerNameTrust;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests address parsing. */
final class AddressTest {

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:8500,http://127.0.0.1:8500",
        "localhost:8500,http://localhost:8500",
        "http://[::1]:8500/,http://[::1]:8500",
        "https://consul.example.com/prefix/,https://consul.example.com/prefix",
        "consul_server:8500,http://consul_server:8500",
        "unix:///run/a.sock,unix:///run/a.sock"
    })
    void parsesConsulHttpAddrFormats(String text, String url) {
        assertThat(Address.parse(text)).hasToString(url);
    }

    @ParameterizedTest
    @CsvSource({
        "consul_server:8500, consul_server, 8500, ''",
        "https://_a.b_c.example/d_e, _a.b_c.example, 443, /d_e",
        "http://a_1, a_1, 80, ''"
    })
    void splitsHostsWithUnderscores(String text, String host, int port, String prefix) {
        assertThat(Address.parse(text))
                .extracting(Address::host, Address::port, Address::prefix, Address::isSupportedByJdkClient)
                .containsExactly(host, port, prefix, false);
    }

    @ParameterizedTest
    @CsvSource({
        "A_B, a_b, true",
        "*.example.com, a_b.example.com, true",
        "*.com, a_b.example.com, false",
        "*, a_b, false",
        "a_b, a_b.example.com, false"
    })
    void matchesCertificateNames(String pattern, String host, boolean matches) {
        assertThat(ServerNameTrust.matches(pattern, host)).isEqualTo(matches);
    }

    /** The JDK would resolve 8500 to the address 0.0.33.52. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "8500",
                "0x7f000001:8500",
                "127.1",
                "ftp://a",
                "http://user:secret@host",
                "unix://relative",
                "a b",
                "http://user:secret@a_b",
                "a_b:port",
                "http://"
            })
    void rejectsInvalidAddressWithoutEchoingIt(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Address.parse(text))
                .withMessageStartingWith("Invalid address. Expected a value such as 127.0.0.1:8500")
                .withMessageNotContaining("secret");
    }

    @Test
    void wildcardAddressMeansLoopback() {
        assertThat(Address.parse("0.0.0.0:8500").url()).isEqualTo("http://127.0.0.1:8500");
        assertThat(Address.parse("https://[::]/consul").url()).isEqualTo("https://[::1]/consul");
        assertThat(Address.parse("10.0.0.0:8500").url()).isEqualTo("http://10.0.0.0:8500");
    }
}
