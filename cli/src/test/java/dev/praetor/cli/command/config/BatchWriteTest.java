package dev.praetor.cli.command.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code config write -atomic} and {@code -dry-run} against a real agent. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BatchWriteTest {

    private final DevAgent agent = DevAgent.start();

    @TempDir
    Path directory;

    @AfterAll
    void stop() {
        agent.close();
    }

    /** Writes each entry, with single quotes for double quotes, to 1.hcl, 2.hcl and so on, and runs the command. */
    private Run write(String flag, String... entries) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("config", "write", flag));
        for (int i = 0; i < entries.length; i++) {
            arguments.add(Files.writeString(directory.resolve((i + 1) + ".hcl"), entries[i].replace('\'', '"'))
                    .toString());
        }
        return Run.of(agent.address(), arguments.toArray(String[]::new));
    }

    @Test
    void modifyIndexWithoutCasWritesNothing() throws IOException {
        assertThat(write("-modify-index=1", defaults("unguarded", "http")).error())
                .contains("without -cas");
        assertThat(agent.get("/v1/config/service-defaults")).doesNotContain("unguarded");
    }

    private static String defaults(String name, String protocol) {
        return "Kind='service-defaults' Name='" + name + "' Protocol='" + protocol + "'";
    }

    private String stored(String name) {
        return agent.get("/v1/config/service-defaults/" + name);
    }

    @Test
    void changesTheProtocolOfLinkedServices() throws IOException {
        String resolver = "Kind='service-resolver' Name='old' Redirect { Service='new' }";
        assertThat(write("-atomic", resolver, defaults("old", "http"), defaults("new", "http"))
                        .code())
                .isZero();
        assertThat(write("-atomic=false", defaults("old", "grpc")).error()).contains("inconsistent protocols");
        assertThat(write("-atomic=false", defaults("new", "grpc")).error()).contains("inconsistent protocols");

        Run run = write("-atomic", resolver, defaults("old", "grpc"), defaults("new", "grpc"));

        assertThat(run.out().lines())
                .containsExactly(
                        "Config entry unchanged: service-resolver/old",
                        "Config entry written: service-defaults/old",
                        "Config entry written: service-defaults/new");
        assertThat(List.of(stored("old"), stored("new"))).allMatch(entry -> entry.contains("grpc"));
    }

    @Test
    void writesNothingIfOneEntryIsInvalid() throws IOException {
        Run run = write("-atomic", defaults("lost", "http"), "Kind='service-router' Name='plain'");

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.error()).contains("2.hcl (service-router/plain): discovery chain \"plain\" uses a protocol");
        assertThat(stored("lost")).startsWith("Config entry not found");
    }

    @Test
    void namesEveryInvalidFile() throws IOException {
        assertThat(write(
                                "-dry-run",
                                defaults("twice", "http"),
                                "Kind='service-splitter' Name='s'",
                                defaults("TWICE", "tcp"))
                        .error())
                .contains(
                        "2.hcl (service-splitter/s): ",
                        "3.hcl (service-defaults/TWICE): has the same kind and name as entry 1")
                .doesNotContain("1.hcl");
        assertThat(write("-dry-run", "Kind='nope'", "Kind=").error())
                .contains("1.hcl: Failed to decode", "2.hcl: Failed to decode");
    }

    @Test
    void limitsTheNumberOfEntries() throws IOException {
        String[] entries =
                IntStream.range(0, 129).mapToObj(i -> defaults("s" + i, "http")).toArray(String[]::new);

        assertThat(write("-atomic", entries).error()).contains("129 config entries; the limit is 128");
    }

    @Test
    void dryRunWarnsAndWritesNothing() throws IOException {
        Run run = write(
                "-dry-run",
                defaults("slow", "http") + " UpstreamConfig { Defaults { PassiveHealthCheck { MaxFailures=1 } } }",
                "Kind='service-resolver' Name='slow' RequestTimeout='1s'",
                "Kind='service-router' Name='slow'",
                "Kind='service-intentions' Name='slow' Sources=[{Name='web' Permissions=[{Action='allow' HTTP"
                        + " {PathPrefix='/v1'}}]}]");

        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("Config entry would be created: service-router/slow");
        assertThat(run.error())
                .contains(
                        "1.hcl (service-defaults/slow): PassiveHealthCheck of the upstream defaults has no"
                                + " MaxEjectionPercent",
                        "2.hcl (service-resolver/slow): RequestTimeout",
                        "3.hcl (service-router/slow): RequestTimeout",
                        "4.hcl (service-intentions/slow): requests from \"web\" that match none");
        assertThat(stored("slow")).startsWith("Config entry not found");
    }

    @Test
    void dryRunShowsTheProxiesThatWouldChange() throws IOException {
        write("-atomic", defaults("cart", "http"), "Kind='service-resolver' Name='cart' ConnectTimeout='8s'");
        registerProxy("shop", "cart");
        registerProxy("blog", "comments");

        String timeout = write("-dry-run", "Kind='service-resolver' Name='cart' ConnectTimeout='9s'")
                .out();
        String protocol = write("-dry-run", defaults("cart", "tcp")).out();

        assertThat(timeout)
                .containsSubsequence(
                        "Proxy shop-proxy of shop", "update cluster cart.default.dc1.internal.", "connect_timeout")
                .contains("2 checked, 1 would change, 0 would close connections");
        assertThat(protocol)
                .contains("update listener cart:127.0.0.1:9191 (closes connections)", "1 would close connections")
                .doesNotContain("blog");
    }

    private void registerProxy(String service, String upstream) {
        agent.put("/v1/agent/service/register", """
            {"Kind": "connect-proxy", "Name": "%s-proxy", "Port": 21000, "Proxy": {"DestinationServiceName": "%s",
             "LocalServicePort": 80, "Upstreams": [{"DestinationName": "%s", "LocalBindPort": 9191}]}}
            """.formatted(service, service, upstream));
        await().until(() -> agent.get("/v1/catalog/connect/" + service).contains(upstream));
    }

    @Test
    void rejectsAChainThatDoesNotCompile() throws IOException {
        Run run = write(
                "-dry-run",
                "Kind='service-resolver' Name='a' Redirect { Service='b' Peer='p' }",
                "Kind='service-resolver' Name='b' Redirect { Service='a' }");

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.error()).contains("detected circular resolver redirect");
    }

    @Test
    void warnsIfAllWeightsAreZero() throws IOException {
        String route =
                "Kind='http-route' Name='canary' Rules=[{Services=[{Name='v1' Weight=0}, {Name='v2' Weight=0}]}]";
        for (String flag : List.of("-dry-run", "-atomic", "-atomic=false")) {
            Run run = write(flag, route);

            assertThat(run.error()).as(flag).contains("Rules[0]: service \"v2\" gets traffic");
            assertThat(run.code()).isZero();
        }
    }

    @Test
    void followingTheWarningsSilencesThem() throws IOException {
        Run run = write(
                "-dry-run",
                defaults("slow", "http")
                        + " UpstreamConfig { Defaults { PassiveHealthCheck { MaxEjectionPercent=100 } } }",
                "Kind='service-resolver' Name='slow' RequestTimeout='1s'",
                "Kind='service-router' Name='slow' Routes=[{Destination {RequestTimeout='1s'}}]",
                "Kind='service-intentions' Name='slow' Sources=[{Name='web' Permissions=["
                        + "{Action='allow' HTTP {PathPrefix='/v1'}}, {Action='deny' HTTP {PathPrefix='/'}}]}]");

        assertThat(run.error()).isEmpty();
        assertThat(run.code()).isZero();
    }
}
