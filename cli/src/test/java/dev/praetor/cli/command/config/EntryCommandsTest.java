package dev.praetor.cli.command.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the config entry and intention commands against a real agent. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EntryCommandsTest {

    private final DevAgent agent = DevAgent.start();

    @AfterAll
    void stop() {
        agent.close();
    }

    /**
     * Runs {@code config write}.
     *
     * @param text the entry, with single quotes for double quotes and {@code ^} for newlines
     */
    private Run write(String text) {
        return Run.withInput(agent.address(), text.replace('\'', '"').replace('^', '\n'), "config", "write", "-");
    }

    private void assertWritten(String text) {
        assertThat(write(text).error()).isEmpty();
    }

    private String read(String kind, String name) {
        return Run.of(agent.address(), "config", "read", "-kind", kind, "-name", name)
                .out()
                .replaceAll("\\s", "")
                .replace('"', '\'');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        Kind='service-defaults' Name='lost'^Kind='service-defaults' Name='b'     | "Kind" is set again on line 2
        Kind='service-defaults' Name='lost'^kind='service-defaults' name='b'     | "Name" and "name" set the same field
        {'Kind':'service-defaults','Name':'b',^'Name':'lost'}                    | "Name" is set again on line 2
        {'Kind':'service-defaults','Name':'b',^'Name':'lost',}                   | "Name" is set again on line 2
        Kind='service-defaults' Name='lost' Expose {^Checks=true^Checks=false }  | "Expose.Checks" is set again on line 3
        Kind='service-defaults' Name='lost' Meta { a='1' } Meta { a='2' }        | "Meta.a" is set twice
        {'Kind':'service-defaults',^Name:'lost'}                                 | object key string (line 2, column 1)
        [{'Kind':'service-defaults','Name':'lost'}]                              | the input is a JSON array
        {'Kind':'service-defaults','Name':'lost'}^{'Kind':'mesh'}                | (line 2, column 1)
        {'Kind':'service-defaults','Name':'lost','MaxInboundConnections':1e999}  | number 1e999 is out of range
        """)
    void rejectsAFileThatWouldLoseData(String text, String error) {
        Run run = write(text);

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.error())
                .startsWith("Failed to decode config entry input: ")
                .contains(error);
        assertThat(agent.get("/v1/config/service-defaults/lost")).startsWith("Config entry not found");
    }

    @Test
    void keepsRoutesIntactInJsonWithTrailingCommas() {
        assertWritten("Kind='service-defaults' Name='routed' Protocol='http' Protocol='http'");
        assertWritten(
                "{'Kind':'service-router','Name':'routed','Routes':[{'Match':{'HTTP':{'PathPrefix':'/a'}},'Destination':{'NumRetries':2},},],}");

        assertThat(read("service-router", "routed"))
                .contains("'Routes':[{'Match':{'HTTP':{'PathPrefix':'/a'}},'Destination':{'NumRetries':2}}]");
    }

    @Test
    void readMatchesConsulLayout() {
        assertWritten("Kind='service-defaults' Name='shown' Meta { empty='' } UpstreamConfig { Defaults { Limits {"
                + " MaxPendingRequests=5 } } }");
        assertWritten("Kind='service-intentions' Name='shown' Sources=[{ Name='web' Action='allow' Peer='west' }]");

        assertThat(read("service-defaults", "shown"))
                .startsWith(
                        "{'Kind':'service-defaults','Name':'shown','TransparentProxy':{},'MeshGateway':{},'Expose':{},"
                                + "'UpstreamConfig':{'Defaults':{'Limits':{'MaxConnections':null,'MaxPendingRequests':5,"
                                + "'MaxConcurrentRequests':null},'MeshGateway':{}}},'Meta':{'empty':''},'CreateIndex':");
        assertThat(read("service-intentions", "shown"))
                .contains("[{'Name':'web','Peer':'west','Action':'allow','Precedence':9,'Type':'consul'}]");
    }

    @Test
    void splitsMayShareADestinationOnlyIfTheyModifyHeaders() {
        assertWritten("Kind='service-defaults' Name='split' Protocol='http'");
        String splitter =
                "{'Kind':'service-splitter','Name':'split','Splits':[{'Weight':90},{'Weight':10,'ResponseHeaders':%s}]}";

        assertWritten(splitter.formatted("{}"));
        assertThat(write(splitter.formatted("null")).error()).contains("split destination occurs more than once");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        redirected | Redirect { Service='redirected-new' }
        failing    | Failover '*' { Service='failing-new' }
        """)
    void protocolErrorNamesTheResolverThatLinksTheServices(String name, String link) {
        assertWritten("Kind='service-resolver' Name='" + name + "' " + link);

        for (String service : List.of(name, name + "-new")) {
            assertThat(write("Kind='service-defaults' Name='" + service + "' Protocol='grpc'")
                            .error())
                    .contains(
                            "uses inconsistent protocols",
                            "service-resolver \"" + name + "\" links these services: delete it");
        }
    }

    @Test
    void intentionCreateAddsToAnEntryButNeverReplaces() {
        assertWritten("Kind='service-intentions' Name='db' Sources=[{ Name='web' Action='deny' }]");

        assertThat(Run.of(agent.address(), "intention", "create", "report", "db")
                        .out())
                .isEqualTo("Created: report => db (allow)\n");
        assertThat(Run.of(agent.address(), "intention", "create", "web", "db").error())
                .contains("already exists; use -replace");
        assertThat(Run.of(agent.address(), "intention", "match", "db").out())
                .isEqualTo("report => db (allow)\nweb => db (deny)\n");
    }

    @Test
    void intentionCreateRejectsTwoIntentionsInOneFile() {
        String intention = "{\"SourceName\":\"a\",\"DestinationName\":\"twice\",\"Action\":\"deny\"}\n";

        assertThat(Run.withInput(agent.address(), intention + intention, "intention", "create", "-file", "-")
                        .error())
                .startsWith("Error: a file must hold exactly one intention")
                .contains("line 2");
    }

    @Test
    void bootstrapEntriesMayDependOnLaterOnesAndSurviveAnInvalidOne() {
        try (DevAgent bootstrapped = DevAgent.start("""
            config_entries { bootstrap = [
              { kind = "service-router" name = "tcp-only" },
              { kind = "service-resolver" name = "a" redirect { service = "b" service_subset = "v1" } },
              { kind = "service-resolver" name = "b" subsets "v1" { only_passing = true } ModifyIndex = 7 },
              { kind = "service-defaults" name = "a" protocol = "grpc" },
              { kind = "service-defaults" name = "b" protocol = "grpc" },
            ] }
            """)) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            bootstrapped.get("/v1/config/service-resolver/a").startsWith("{"));

            assertThat(bootstrapped.get("/v1/config/service-defaults/a")).contains("\"grpc\"");
            assertThat(bootstrapped.get("/v1/config/service-router/tcp-only")).startsWith("Config entry not found");
        }
    }

    @Test
    void validatePointsToConfigWriteForAnEntry(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("web.hcl"), "Kind = \"service-defaults\"\nName = \"web\"");

        Run run = Run.of(agent.address(), "validate", file.toString());

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.error())
                .contains("invalid config key Kind", "is a service-defaults config entry", "praetor config write");
    }

    @Test
    void validateNamesTheSettingsThatHaveNoEffect(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("agent.hcl"), """
            data_dir = "data"
            bind_addr = "127.0.0.1"
            retry_join = ["provider=example key=secret"]
            connect { enable_serverless_plugin = true }
            """);

        Run run = Run.of(agent.address(), "validate", file.toString());

        assertThat(run.code()).isZero();
        assertThat(run.error())
                .contains(
                        "connect.enable_serverless_plugin has no effect",
                        "retry_join entry 1 has no effect: provider \"example\" is not supported")
                .doesNotContain("secret");
    }

    @Test
    void servicesRegisterWarnsAboutDuplicateServiceKeys(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("s.json"), "{\"service\":{\"name\":\"a\"},\"service\":{\"name\":\"b\"}}");

        assertThat(Run.of(agent.address(), "services", "register", file.toString())
                        .error())
                .contains("\"service\" is set again on line 1");
    }
}
