package dev.praetor.interop.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** An application with the starter and one with Spring Cloud Consul find each other's scheme and zone. */
@PraetorTest
final class MixedFleetTest {

    @EnableAutoConfiguration
    @RestController
    static final class Application {
        @GetMapping("/")
        String hello() {
            return "hello";
        }
    }

    @RegisterExtension
    final Applications applications = new Applications();

    @TempDir
    Path directory;

    private ConfigurableApplicationContext runWithTls(String... properties) {
        Stream<String> tls = Stream.of("web.keystore", "caller.truststore")
                .map(store -> "spring.ssl.bundle.jks." + store)
                .flatMap(store -> Stream.of(
                        store + ".location=file:" + directory.resolve("web.p12"), store + ".password=password"));
        return applications.run(
                Application.class,
                Stream.of(
                                tls,
                                Stream.of("spring.main.web-application-type=servlet", "server.ssl.bundle=web"),
                                Stream.of(properties))
                        .flatMap(each -> each)
                        .toArray(String[]::new));
    }

    private static ServiceInstance find(ConfigurableApplicationContext caller, String service) {
        DiscoveryClient discovery = caller.getBean(DiscoveryClient.class);
        List<ServiceInstance> found = await().until(() -> discovery.getInstances(service), all -> !all.isEmpty());
        return found.get(0);
    }

    private static URI uri(ConfigurableApplicationContext context) {
        return URI.create("https://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"));
    }

    @Test
    void eachReadsTheOthersMetadata(PraetorServer server) throws Exception {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        String arguments =
                "-genkeypair -keyalg EC -keystore web.p12 -storepass password -dname CN=web -ext san=ip:127.0.0.1";
        assertThat(new ProcessBuilder(Stream.concat(Stream.of(keytool), Stream.of(arguments.split(" ")))
                                .toList())
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .isZero();
        ConfigurableApplicationContext moved = runWithTls(
                "spring.application.name=moved",
                "management.server.port=0",
                "management.server.address=127.0.0.1",
                "spring.cloud.loadbalancer.zone=a");
        ConfigurableApplicationContext legacy = runWithTls(
                "spring.application.name=legacy",
                "praetor.enabled=false",
                "spring.cloud.consul.enabled=true",
                "spring.cloud.consul.host=" + server.getHost(),
                "spring.cloud.consul.port=" + server.getHttpPort(),
                "spring.cloud.consul.discovery.hostname=127.0.0.1",
                "spring.cloud.consul.discovery.scheme=https",
                "spring.cloud.consul.discovery.instance-zone=b",
                "spring.cloud.consul.discovery.register-health-check=false",
                "spring.cloud.consul.discovery.catalog-services-watch.enabled=false");

        assertThat(find(legacy, "moved").getUri()).isEqualTo(uri(moved));
        assertThat(find(legacy, "moved").getMetadata()).containsEntry("zone", "a");
        assertThat(find(moved, "legacy").getUri()).isEqualTo(uri(legacy));
        assertThat(find(moved, "legacy").getMetadata()).containsEntry("zone", "b");
        assertThat(find(moved, "moved").getMetadata())
                .containsEntry("management.port", moved.getEnvironment().getRequiredProperty("local.management.port"));

        HttpClient http = HttpClient.newBuilder()
                .sslContext(moved.getBean(SslBundles.class).getBundle("caller").createSslContext())
                .build();
        RestClient rest = moved.getBean(RestClient.Builder.class)
                .requestFactory(new JdkClientHttpRequestFactory(http))
                .build();
        assertThat(rest.get().uri("http://legacy/").retrieve().body(String.class))
                .isEqualTo("hello");
    }
}
