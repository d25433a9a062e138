package dev.praetor.base.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.proxy.ProxyAddress;
import dev.praetor.base.proxy.ProxyException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class TunnelTest {

    private static final ProxyAddress PROXY = new ProxyAddress("http", "proxy.test", 3128, "a:b");

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    private ByteArrayInputStream open(String response) throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(response.getBytes(StandardCharsets.UTF_8));
        Tunnel.open(PROXY, "consul.test", 8501, in, sent);
        return in;
    }

    @Test
    void connectsWithoutConsumingTheHostsBytes() throws IOException {
        ByteArrayInputStream rest = open("HTTP/1.1 200 Connection established\r\nVia: x\r\n\r\nfrom the host");
        assertThat(sent.toString(StandardCharsets.UTF_8))
                .isEqualTo("CONNECT consul.test:8501 HTTP/1.1\r\nHost: consul.test:8501\r\nUser-Agent: praetor\r\n"
                        + "Proxy-Authorization: Basic YTpi\r\n\r\n");
        assertThat(new String(rest.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo("from the host");
    }

    private ByteArrayInputStream openSocks(String credentials, int... response) throws IOException {
        byte[] bytes = new byte[response.length];
        for (int index = 0; index < response.length; index++) {
            bytes[index] = (byte) response[index];
        }
        ByteArrayInputStream in = new ByteArrayInputStream(bytes);
        Tunnel.open(new ProxyAddress("socks5", "proxy.test", 1080, credentials), "a.test", 8500, in, sent);
        return in;
    }

    @Test
    void sendsTheHostNameToSocksProxies() throws IOException {
        ByteArrayInputStream rest = openSocks("", 5, 0, 5, 0, 0, 1, 10, 0, 0, 1, 0, 80, 'x');
        assertThat(sent.toByteArray())
                .containsExactly(5, 1, 0, 5, 1, 0, 3, 6, 'a', '.', 't', 'e', 's', 't', 8500 >> 8, 8500 & 0xff);
        assertThat(rest.readAllBytes()).containsExactly('x');
    }

    @Test
    void keepsAnOversizedSocksPasswordOutOfTheError() {
        assertThatThrownBy(() -> openSocks("n:" + "secret".repeat(50), 5, 2))
                .hasMessageContaining("the password exceeds the SOCKS limit of 255 bytes")
                .hasMessageNotContaining("secret");
    }

    @Test
    void logsInToSocksProxies() throws IOException {
        openSocks("n:p", 5, 2, 1, 0, 5, 0, 0, 3, 1, 'h', 0, 80);
        assertThat(sent.toByteArray()).startsWith(5, 2, 0, 2, 1, 1, 'n', 1, 'p', 5, 1);
        assertThatThrownBy(() -> openSocks("n:p", 5, 2, 1, 1)).hasMessageContaining("authentication failed");
        assertThatThrownBy(() -> openSocks("", 5, 0xff)).hasMessageContaining("no acceptable authentication methods");
        assertThatThrownBy(() -> openSocks("", 5, 0, 5, 4, 0, 1))
                .isInstanceOf(ProxyException.class)
                .hasMessage("socks connect tcp proxy.test:1080->a.test:8500: host unreachable");
        assertThatThrownBy(() -> openSocks("", 5)).hasMessage("unexpected EOF");
    }

    @Test
    void reportsTheProxysRejection() {
        assertThatThrownBy(() -> open("HTTP/1.1 407 Proxy Authentication Required\r\n\r\n"))
                .isInstanceOf(ProxyException.class)
                .hasMessage("Proxy Authentication Required");
        assertThatThrownBy(() -> open("SSH-2.0-x\r\n\r\n")).hasMessageContaining("malformed HTTP response");
        assertThatThrownBy(() -> open("HTTP/1.1 200 OK\r\n")).hasMessage("unexpected EOF");
        assertThatThrownBy(() -> open("x".repeat(70_000))).hasMessageContaining("longer than 65536 bytes");
    }
}
