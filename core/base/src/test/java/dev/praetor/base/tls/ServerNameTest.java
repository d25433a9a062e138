package dev.praetor.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServerNameTest {

    @ParameterizedTest
    @CsvSource({"server.us_east.consul,server.us_east.consul", "web.test.,web.test", "web.test,web.test"})
    void sendsTheNameAsGoDoes(String name, String sent) throws Exception {
        SSLEngine engine = TlsContexts.with(null, new TrustAll()).createSSLEngine();
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        ServerName.configure(parameters, name, true);
        engine.setSSLParameters(parameters);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        assertThat(new String(hello.array(), StandardCharsets.ISO_8859_1)).contains((char) sent.length() + sent);
    }
}
