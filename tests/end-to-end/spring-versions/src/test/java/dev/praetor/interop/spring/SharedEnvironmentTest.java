package dev.praetor.interop.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ulisesbocchio.jasyptspringboot.annotation.EnableEncryptableProperties;
import dev.praetor.client.Keys;
import dev.praetor.client.PraetorClient;
import dev.praetor.spring.Live;
import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** Libraries that replace the starter's property sources: Jasypt, and Spring Cloud's {@code /actuator/refresh}. */
@PraetorTest
final class SharedEnvironmentTest {

    private static final String IMPORT = "spring.config.import=optional:praetor:app/";

    @ConfigurationProperties("shop")
    record Shop(int limit) {}

    @EnableAutoConfiguration
    static class Plain {
        final Live<Shop> shop;

        Plain(Live<Shop> shop) {
            this.shop = shop;
        }
    }

    @EnableEncryptableProperties
    static class Encrypted extends Plain {
        Encrypted(Live<Shop> shop) {
            super(shop);
        }
    }

    @RegisterExtension
    final Applications applications = new Applications();

    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private volatile boolean outage;

    private static int limit(ConfigurableApplicationContext context) {
        int limit = context.getBean(Plain.class).shop.get().limit();
        return limit == context.getEnvironment().getProperty("shop.limit", int.class, -1) ? limit : -1;
    }

    private static void awaitRejection(ConfigurableApplicationContext context) {
        MeterRegistry meters = context.getBean(MeterRegistry.class);
        await().until(() -> meters.get("praetor.config.invalid").gauge().value() == 1);
    }

    @Test
    void refreshInstallsNoRejectedValueAndErasesNothingDuringAnOutage(PraetorServer server, PraetorClient client)
            throws IOException {
        Keys keys = client.keys();
        keys.put("app/shop/limit", "1");
        ConfigurableApplicationContext context =
                applications.run(Plain.class, IMPORT, "praetor.addresses=127.0.0.1:" + relay(server));
        ContextRefresher refresher = context.getBean(ContextRefresher.class);

        keys.put("app/shop/limit", "many");
        awaitRejection(context);
        refresher.refresh();
        assertThat(limit(context)).isEqualTo(1);

        outage = true;
        for (Socket connection : connections) {
            connection.close();
        }
        refresher.refresh();
        assertThat(limit(context)).isEqualTo(1);

        keys.put("app/shop/limit", "2");
        outage = false;
        await().until(() -> limit(context) == 2);
    }

    @Test
    void withoutWatchesRefreshReadsAndChecksTheKeys(PraetorClient client) {
        client.keys().put("app/shop/limit", "1");
        ConfigurableApplicationContext context = applications.run(Plain.class, IMPORT, "praetor.config.refresh=false");

        for (String value : List.of("2", "many")) {
            client.keys().put("app/shop/limit", value);
            context.getBean(ContextRefresher.class).refresh();
            assertThat(limit(context)).isEqualTo(2);
        }
    }

    @Test
    void jasyptDecryptsChangesAndTheCopyStaysEncrypted(PraetorClient client, @TempDir Path directory) {
        String[] properties = {IMPORT, "jasypt.encryptor.password=test", "praetor.last-known=" + directory};
        ConfigurableApplicationContext context = applications.run(Encrypted.class, properties);

        client.keys().put("app/a.properties", "shop.limit=ENC(" + encrypt(context, "987654321") + ")");
        await().until(() -> limit(context) == 987654321);
        client.keys().put("app/shop/secret", "ENC(damaged)");
        awaitRejection(context);
        assertThat(limit(context)).isEqualTo(987654321);
        assertThat(directory.toFile().listFiles((parent, name) -> name.startsWith("praetor-config")))
                .anySatisfy(file -> assertThat(file).content().contains("ENC("))
                .allSatisfy(file -> assertThat(file).content().doesNotContain("987654321"));

        client.keys().delete("app/shop/secret");
        ConfigurableApplicationContext restarted = applications.run(Encrypted.class, properties);
        assertThat(limit(restarted)).isEqualTo(987654321);
        client.keys().put("app/a.properties", "shop.limit=ENC(" + encrypt(context, "7") + ")");
        await().until(() -> limit(context) == 7 && limit(restarted) == 7);
    }

    /** Uses reflection, because the encryptor's interface is in another package in Jasypt 4 than in Jasypt 7. */
    private static String encrypt(ConfigurableApplicationContext context, String text) {
        return ReflectionTestUtils.invokeMethod(context.getBean("lazyJasyptStringEncryptor"), "encrypt", text);
    }

    /** Returns a port that leads to the server, except during an {@link #outage}. */
    private int relay(PraetorServer server) throws IOException {
        ServerSocket relay = applications.closeLater(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        inBackground(() -> {
            while (true) {
                Socket caller = relay.accept();
                if (outage) {
                    caller.close();
                    continue;
                }
                Socket agent = new Socket(server.getHost(), server.getHttpPort());
                connections.addAll(List.of(caller, agent));
                inBackground(() -> copy(caller, agent));
                inBackground(() -> copy(agent, caller));
            }
        });
        return relay.getLocalPort();
    }

    private static void copy(Socket from, Socket to) throws IOException {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    private interface Transfer {
        void run() throws IOException;
    }

    private static void inBackground(Transfer transfer) {
        Thread thread = new Thread(() -> {
            try {
                transfer.run();
            } catch (IOException closed) {
                // The test has closed the socket.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
