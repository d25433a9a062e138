package dev.praetor.interop.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.GeneratedFile;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the CI job of docs/develop/configuration.md, with the guide's tokens, through a client agent. */
@Tag("slow")
@Tag("soak")
final class GuideJobTest {

    @TempDir
    private Path directory;

    @Test
    void undoesAChangeThatOnlyAHealthCheckDetects() throws IOException, InterruptedException {
        try (EnrolledCluster cluster = new EnrolledCluster(directory)) {
            cluster.init("");
            cluster.join("app", false, "");
            TestAgent agent = cluster.agent("app");
            String ci = cluster.token(fromGuide("-name shop-ci -rules '(.*)'"));
            Instance shop = new Instance(agent, cluster.token(fromGuide("-name shop-app -rules '(.*)'")));
            agent.put("/v1/kv/shop/db-host?token=" + ci, "db1");
            shop.put("agent/service/register", """
                {"Name": "shop", "Check": {"TTL": "1h", "Status": "passing"}}
                """);
            shop.load("db1");
            Files.writeString(
                    Files.createDirectories(directory.resolve("config/shop")).resolve("db-host"), "typo\n");

            Path log = directory.resolve("job.log");
            Process job = startJob(agent, ci, log);
            try {
                shop.load("typo");
                await().untilAsserted(() -> assertThat(log).content().contains("Observing health"));
                shop.put("agent/check/fail/service:shop", "");
                shop.load("db1");
                shop.put("agent/check/pass/service:shop", "");
                assertThat(job.waitFor()).isEqualTo(1);
            } finally {
                job.destroyForcibly();
            }
            assertThat(log)
                    .content()
                    .containsSubsequence("shop on app  critical", "Rolled back at index")
                    .endsWith("After the rollback:\nshop on app  applied\n")
                    .doesNotContain("typo", "db1");
        }
    }

    private Process startJob(TestAgent agent, String token, Path log) throws IOException {
        String script =
                "git() { echo 3f2a1c9; }; exec \"$0\" " + fromGuide("file=sync.sh\npraetor (.*-min-instances=1.*)");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script, Executable.path())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(Map.of("CONSUL_HTTP_ADDR", agent.url(), "CONSUL_HTTP_TOKEN", token));
        return builder.start();
    }

    static String fromGuide(String pattern) throws IOException {
        String guide = Files.readString(GeneratedFile.root().resolve("docs/develop/configuration.md"));
        return Pattern.compile(pattern)
                .matcher(guide)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** An application that accepts any database host. */
    private record Instance(TestAgent agent, String token) {

        void put(String path, String body) {
            HttpResponse<String> response = agent.put("/v1/" + path + "?token=" + token, body);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }

        void load(String host) {
            HttpResponse<String> read = await().until(
                            () -> agent.get("/v1/kv/shop/db-host?raw&token=" + token),
                            response -> response.body().equals(host));
            put("praetor/config-reports", """
                {"ServiceID": "shop", "Prefix": "shop/", "Index": %s, "Status": "applied"}
                """.formatted(
                            read.headers().firstValue("X-Consul-Index").orElseThrow()));
        }
    }
}
