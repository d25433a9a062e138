package dev.praetor.interop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Watch;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.kiwiproject.consul.Consul;
import org.kiwiproject.consul.cache.KVCache;

/** Starts the watches of client libraries. Patroni covers python-consul, and the Go programs cover the Go client. */
final class LibraryPrograms {

    private LibraryPrograms() {}

    static Program springCloud(Applications applications, int agentPort) throws IOException {
        Path jar = Executable.root().resolve("tests/end-to-end/spring/target/application.jar");
        Prerequisites.assume(Files.isRegularFile(jar), "no " + jar + ": run Maven with -Pspring to build it");
        int port = Ports.free(1).getFirst();
        applications.start(
                "spring",
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx192m",
                        "-jar",
                        jar.toString(),
                        "--spring.application.name=orders",
                        "--server.port=" + port,
                        "--management.endpoint.health.probes.enabled=true",
                        "--spring.cloud.consul.port=" + agentPort,
                        "--spring.cloud.consul.config.watch.wait-time=2",
                        "--spring.cloud.consul.config.acl-token=" + Machine.TOKEN,
                        "--spring.cloud.consul.discovery.acl-token=" + Machine.TOKEN));
        // Spring Cloud discards a change that its watch sees before the application is ready.
        MigratingDatacenter.eventually(() ->
                assertThat(applications.get(port, "/actuator/health/readiness")).contains("\"UP\""));
        return value -> {
            assertThat(applications.get(port, "/greeting")).isEqualTo(Integer.toString(value));
            assertThat(applications.get(port, "/instances/web")).contains("127.0.0.1:" + value);
        };
    }

    static Program node(Applications applications, int agentPort) throws IOException {
        ExternalProgram.require("node");
        applications.write("watch.js", """
            const consul = new (require(process.argv[2]))({ host: '127.0.0.1', port: %d, defaults: { token: '%s' } });
            consul.watch({ method: consul.kv.get, options: { key: '%s' } })
              .on('change', (pair) => require('node:fs').writeFileSync('watched', pair.Value))
              .on('error', console.error);
            """.formatted(agentPort, Machine.TOKEN, Program.KEY));
        applications.start("node", List.of("node", "watch.js", Prerequisites.variable("NODE_CONSUL_MODULE")));
        return value -> assertThat(applications.directory().resolve("watched")).hasContent(Integer.toString(value));
    }

    static Program kiwi(Applications applications, int agentPort) {
        Consul consul = Consul.builder()
                .withUrl("http://127.0.0.1:" + agentPort)
                .withTokenAuth(Machine.TOKEN)
                .build();
        applications.onClose(consul::destroy);
        KVCache keys = KVCache.newCache(consul.keyValueClient(), "config", 5);
        applications.onClose(keys::close);
        keys.start();
        return value -> assertThat(keys.getMap().values())
                .map(entry -> entry.getValueAsString().orElseThrow())
                .containsExactly(Integer.toString(value));
    }

    static Program praetorClient(Applications applications, int agentPort) {
        PraetorClient client = PraetorClient.builder()
                .addresses("http://127.0.0.1:" + agentPort)
                .token(() -> Machine.TOKEN)
                .build();
        applications.onClose(client::close);
        Watch<Optional<String>> key = client.keys().watch(Program.KEY);
        return value -> assertThat(key.current()).contains(Integer.toString(value));
    }
}
