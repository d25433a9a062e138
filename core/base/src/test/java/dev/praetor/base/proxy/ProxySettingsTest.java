package dev.praetor.base.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxySettingsTest {

    /** Names under {@code test} are reserved (RFC 2606). No request is sent to this host. */
    private static final String PROXY = "http://proxy.test:3128";

    private static String selectProxy(Map<String, String> environment, boolean secure, String host, int port)
            throws ProxyException {
        return String.valueOf(ProxySettings.of(environment).proxyFor(secure, host, port));
    }

    @Test
    void selectsProxyBySchemeAndPrefersUppercaseVariables() throws ProxyException {
        Map<String, String> environment =
                Map.of("HTTP_PROXY", "a.test:1", "http_proxy", "b.test:2", "https_proxy", "c.test");
        assertThat(selectProxy(environment, false, "consul.test", 8500)).isEqualTo("http://a.test:1");
        assertThat(selectProxy(environment, true, "consul.test", 8501)).isEqualTo("http://c.test:80");
        assertThat(selectProxy(Map.of("HTTP_PROXY", PROXY), true, "consul.test", 8501))
                .isEqualTo("null");
        assertThat(selectProxy(Map.of(), false, "consul.test", 8500)).isEqualTo("null");
    }

    @Test
    void localRequestsBypassTheProxy() throws ProxyException {
        Map<String, String> environment = Map.of("HTTP_PROXY", PROXY);
        for (String host : new String[] {"localhost", "127.0.0.1", "127.9.9.9", "::1"}) {
            assertThat(selectProxy(environment, false, host, 8500)).as(host).isEqualTo("null");
        }
        assertThat(selectProxy(environment, false, "10.0.0.1", 8500)).isEqualTo(PROXY);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*                   | consul.test      | 8500 | true",
                "10.0.0.0/8          | 10.1.2.3         | 8500 | true",
                "10.0.0.0/8          | 11.1.2.3         | 8500 | false",
                "10.1.2.128/25       | 10.1.2.127       | 8500 | false",
                "10.1.2.128/25       | 10.1.2.129       | 8500 | true",
                "0.0.0.0/0           | fd00::1          | 8500 | false",
                "fd00::/8            | fd12::1          | 8500 | true",
                "10.1.2.3            | 10.1.2.3         | 8500 | true",
                "10.1.2.3:8500       | 10.1.2.3         | 8500 | true",
                "10.1.2.3:8501       | 10.1.2.3         | 8500 | false",
                "[fd00::1]:8500      | fd00::1          | 8500 | true",
                "fd00::1             | fd00:0::1        | 8500 | true",
                "consul.test         | consul.test      | 8500 | true",
                "consul.test         | a.consul.test    | 8500 | true",
                "consul.test         | myconsul.test    | 8500 | false",
                ".consul.test        | a.consul.test    | 8500 | true",
                ".consul.test        | consul.test      | 8500 | false",
                "*.consul.test       | a.consul.test    | 8500 | true",
                "*.consul.test       | consul.test      | 8500 | false",
                "consul.test:8500    | consul.test      | 8500 | true",
                "consul.test:80      | consul.test      | 8500 | false",
                "CONSUL.Test         | Consul.TEST      | 8500 | true",
                "a.test, consul.test | consul.test      | 8500 | true",
                "2.3                 | 10.1.2.3         | 8500 | false",
                ":8500               | consul.test      | 8500 | false",
                "bücher.test         | xn--bcher-kva.test | 8500 | true",
                "''                  | consul.test      | 8500 | false",
            })
    void noProxyNamesHostsNetworksAndPorts(String list, String host, int port, boolean direct) throws ProxyException {
        String proxy = selectProxy(Map.of("HTTP_PROXY", PROXY, "no_proxy", list), false, host, port);
        assertThat(proxy).isEqualTo(direct ? "null" : PROXY);
    }

    @Test
    void rejectsHttpProxyInACgiEnvironment() throws ProxyException {
        Map<String, String> environment = Map.of("HTTP_PROXY", PROXY, "HTTPS_PROXY", PROXY, "REQUEST_METHOD", "GET");
        assertThatThrownBy(() -> selectProxy(environment, false, "consul.test", 8500))
                .isInstanceOf(ProxyException.class)
                .hasMessageStartingWith("refusing to use HTTP_PROXY value in CGI environment");
        assertThat(selectProxy(environment, true, "consul.test", 8501)).isEqualTo(PROXY);
    }

    @ParameterizedTest
    @CsvSource({
        "proxy.test, http://proxy.test:80",
        "proxy.test:3128, http://proxy.test:3128",
        "10.0.0.1:3128, http://10.0.0.1:3128",
        "HTTPS://proxy.test/, https://proxy.test:443",
        "socks5://proxy.test, socks5://proxy.test:1080",
        "http://[fd00::1]:3128, http://[fd00::1]:3128",
        "http://name:p%40ss@proxy.test:3128, http://proxy.test:3128",
        "http://proxy.test:99999, null",
        "http://, null",
        "ftp://proxy.test, null",
    })
    void readsAddressesWithAndWithoutScheme(String text, String address) {
        assertThat(String.valueOf(ProxyAddress.parse(text))).isEqualTo(address);
    }

    @Test
    void credentialsBecomeAHeaderAndStayOutOfMessages() {
        ProxyAddress proxy = ProxyAddress.parse("http://name:p%40s+s@proxy.test:3128");
        assertThat(proxy.credentials()).isEqualTo("name:p@s+s");
        assertThat(proxy.authorization()).isEqualTo("Basic bmFtZTpwQHMrcw==");
        assertThat(proxy).hasToString("http://proxy.test:3128");
        assertThat(ProxyAddress.parse("proxy.test").authorization()).isEmpty();
    }

    @Test
    void httpsOnlyKeepsTheHttpsProxyAndItsExemptions() throws ProxyException {
        ProxySettings settings = ProxySettings.of(
                        Map.of("HTTP_PROXY", PROXY, "HTTPS_PROXY", PROXY, "NO_PROXY", "b.test"))
                .httpsOnly();

        assertThat(settings.proxyFor(false, "a.test", 80)).isNull();
        assertThat(settings.proxyFor(true, "a.test", 443)).isNotNull();
        assertThat(settings.proxyFor(true, "b.test", 443)).isNull();
    }
}
