package dev.praetor.interop.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that an access explanation names the rule that denies a request and the rule that would allow it. */
@Tag("slow")
final class ExplainAccessTest {

    private static final String AS_ROOT = DefaultDenyAgents.AS_ROOT;
    private static final String READER = "aaaaaaaa-0000-4000-8000-000000000002";
    private static final Pattern ACCESSOR = Pattern.compile("\"AccessorID\": ?\"([^\"]+)\"");
    private static final String WRITE = "/v1/praetor/explain/access?resource=key&segment=app/x&access=write";

    @TempDir
    private Path directory;

    @Test
    void namesTheDecidingAndTheMissingRule() throws IOException {
        Path data = Files.createDirectories(directory.resolve("client"));
        try (TestAgent server = DefaultDenyAgents.server(directory);
                TestAgent client = DefaultDenyAgents.client(null, directory, data, server)) {
            DefaultDenyAgents.createToken(server, READER, "key_prefix \"app/\" { policy = \"read\" }");
            Matcher accessor = ACCESSOR.matcher(
                    server.get("/v1/acl/token/self?token=" + READER).body());
            assertThat(accessor.find()).isTrue();
            for (TestAgent agent : List.of(server, client)) {
                String response = agent.get(WRITE + "&token=" + READER).body();
                assertThat(response)
                        .containsPattern("\"Allowed\": ?false")
                        .contains(
                                "A rule in policy of-" + READER + " grants only read access.",
                                "\"key_prefix \\\"app/\\\" { policy = \\\"read\\\" }\"",
                                "\"key \\\"app/x\\\" { policy = \\\"write\\\" }\"");
                assertThat(agent.get(WRITE + "&accessor=" + accessor.group(1) + "&" + AS_ROOT.substring(1))
                                .body())
                        .isEqualTo(response);
                assertThat(agent.get(WRITE).body()).contains("the anonymous token applies. No rule matches");
                assertThat(agent.get(WRITE + "&" + AS_ROOT.substring(1)).body())
                        .containsPattern("\"Allowed\": ?true")
                        .contains("global-management");
                assertThat(agent.put(
                                        "/v1/praetor/explain/access?token=" + READER,
                                        "[{\"Resource\": \"key\", \"Segment\": \"app/x\", \"Access\": \"read\"},"
                                                + " {\"Resource\": \"operator\", \"Access\": \"read\"}]")
                                .body())
                        .containsSubsequence("true", "false", "\"operator = \\\"read\\\"\"");
                assertThat(agent.get(WRITE + "s").statusCode()).isEqualTo(400);
                assertThat(agent.get(WRITE + "&accessor=x&" + AS_ROOT.substring(1))
                                .statusCode())
                        .isEqualTo(404);
            }
        }
    }
}
