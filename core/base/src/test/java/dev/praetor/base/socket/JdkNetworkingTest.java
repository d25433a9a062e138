package dev.praetor.base.socket;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHosts;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TlsContexts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs in a new JVM, because the JDK reads the settings only once. */
final class JdkNetworkingTest {

    @Test
    void cachesNoAddressAndAcceptsALargeChainFromASystemCa(@TempDir Path directory) throws Exception {
        EphemeralCa ca = new EphemeralCa("system");
        Stream<String> names = IntStream.range(0, 2000).mapToObj(number -> "host-" + number + ".example");
        Identity leaf =
                ca.issue("web", Stream.concat(Stream.of("web.test"), names).toArray(String[]::new));
        List<X509Certificate> chain = new ArrayList<>(leaf.chain());
        chain.addAll(Collections.nCopies(12, ca.certificate()));
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(GoAddress.of("127.0.0.1"), 0), 0, "/", exchange -> {
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        server.setHttpsConfigurator(new HttpsConfigurator(TlsContexts.of(new Identity(chain, leaf.key()), List.of())));
        server.start();
        try {
            ProcessBuilder builder = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-Djdk.net.hosts.file=" + directory.resolve("hosts"),
                    "-cp",
                    System.getProperty("java.class.path"),
                    Child.class.getName(),
                    "https://web.test:" + server.getAddress().getPort());
            Path bundle = Files.writeString(directory.resolve("ca.pem"), PemText.of(ca.certificate()));
            builder.environment().put("SSL_CERT_FILE", bundle.toString());
            builder.environment().put("SSL_CERT_DIR", directory.toString());
            try (InputStream output = builder.redirectErrorStream(true).start().getInputStream()) {
                assertThat(new String(output.readAllBytes(), StandardCharsets.UTF_8))
                        .endsWith("lookup web.test: no such host\n127.0.0.2\n127.0.0.1\nHTTP/1.1 200 OK\n");
            }
        } finally {
            server.stop(0);
        }
    }

    static final class Child {

        private Child() {}

        public static void main(String[] arguments) throws IOException {
            JdkNetworking.configure();
            for (String hosts : List.of("", "127.0.0.2 web.test", "127.0.0.1 web.test")) {
                Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), hosts + "\n");
                try {
                    System.out.println(GoHosts.lookup("web.test")[0].getHostAddress());
                } catch (UnknownHostException unknown) {
                    System.out.println(unknown.getMessage());
                }
            }
            URLConnection connection = URI.create(arguments[0]).toURL().openConnection();
            connection.connect();
            System.out.println(connection.getHeaderField(0));
        }
    }
}
