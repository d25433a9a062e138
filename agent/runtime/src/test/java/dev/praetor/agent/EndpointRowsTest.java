package dev.praetor.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.http.Endpoint;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.openapi.CommonParameters;
import dev.praetor.agent.openapi.OpenApi;
import dev.praetor.base.log.LogSystem;
import dev.praetor.build.GeneratedFile;
import dev.praetor.build.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code endpoint-rights.txt} lists the required permissions of every endpoint. {@code EndpointPermissionsTest} in
 * {@code interop} verifies them.
 */
class EndpointRowsTest {

    private static final long NO_PORT = -1;
    private static final String PAGE = "docs/reference/endpoints.md";
    private static final String OWN = "/v1/praetor/";

    @TempDir
    Path directory;

    @Test
    void everyEndpointHasARowAndEveryRowAnEndpoint() throws Exception {
        assertThat(routes().names()).containsExactlyInAnyOrderElementsOf(endpoints());
    }

    @Test
    void openApiDescriptionAndReferenceAreUpToDate() throws Exception {
        List<Endpoint> declared = routes().endpoints().stream()
                .sorted(Comparator.comparing(Endpoint::path))
                .toList();
        GeneratedFile.check(
                "agent/http/src/main/resources/dev/praetor/agent/http/handler/praetor/openapi.json",
                OpenApi.describe(declared));
        GeneratedFile.check(PAGE, CommonParameters.markdown());
    }

    @Test
    void referenceListsExactlyPraetorsOwnEndpoints() throws Exception {
        String firstColumn = Files.readAllLines(GeneratedFile.root().resolve(PAGE)).stream()
                .dropWhile(line -> !line.startsWith("| endpoint under"))
                .takeWhile(line -> line.startsWith("|"))
                .map(row -> row.substring(0, row.indexOf('|', 1)))
                .collect(Collectors.joining());
        List<String> listed = Pattern.compile("`([A-Z]+ [a-z./-]*[a-z])")
                .matcher(firstColumn)
                .results()
                .map(match -> match.group(1))
                .toList();

        assertThat(routes().endpoints().stream()
                        .filter(endpoint -> endpoint.path().startsWith(OWN))
                        .map(endpoint -> endpoint.method() + " "
                                + endpoint.path().substring(OWN.length()).replaceFirst("/\\{.*", "")))
                .containsExactlyInAnyOrderElementsOf(listed);
    }

    private Routes routes() throws Exception {
        HostContext host =
                HostContext.system(() -> {}, () -> {}, () -> {}, (message, cause) -> {}, LogSystem.current());
        try (Agent agent = Agent.start(client(), "11111111-2222-3333-4444-555555555555", host)) {
            return agent.routes();
        }
    }

    private static Set<String> endpoints() throws IOException {
        try (InputStream table =
                Objects.requireNonNull(EndpointRowsTest.class.getResourceAsStream("endpoint-rights.txt"))) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.substring(0, line.indexOf(" | ")))
                    .collect(Collectors.toSet());
        }
    }

    /** A client agent, which has the same endpoints as a server and starts sooner. */
    private RuntimeConfig client() throws Exception {
        Map<String, Object> ports = Map.of("http", NO_PORT, "dns", NO_PORT, "serf_lan", (long) Ports.free());
        return ConfigLoader.load(
                new ConfigSources(
                        false,
                        Map.of(),
                        Map.of("ports", ports, "bind_addr", "127.0.0.1", "data_dir", directory.toString()),
                        List.of(),
                        "",
                        List.of(),
                        List.of(),
                        "host"),
                HostAddresses.ofThisMachine());
    }
}
