package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ConnectExposeTest {

    @Test
    void addsAServiceAndKeepsItsOtherSettings(@TempDir Path directory) throws Exception {
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev"))) {
            agent.put("/v1/config", "{\"Kind\": \"service-defaults\", \"Name\": \"web\", \"Protocol\": \"http\"}");
            agent.put("/v1/config", """
                {"Kind": "ingress-gateway", "Name": "in", "Listeners": [
                  {"Port": 80, "Protocol": "http", "Services": [{"Name": "web", "MaxConnections": 7}]}]}
                """);
            agent.put("/v1/connect/intentions/exact?source=in&destination=web", """
                {"Permissions": [{"Action": "allow", "HTTP": {"PathPrefix": "/public"}}]}
                """);

            assertThat(expose(agent, 0, "-service=db", "-port=81")).contains("Successfully set up intention");
            assertThat(expose(agent, 0, "-service=web", "-port=80", "-protocol=http", "-host=web.example"))
                    .contains("Intention already exists");
            assertThat(expose(agent, 1, "-service=db", "-port=80")).contains("conflicting protocol \"http\"");

            assertThat(agent.get("/v1/config/ingress-gateway/in").body().replaceAll("\\s", ""))
                    .contains("\"Hosts\":[\"web.example\"],\"MaxConnections\":7", "\"Port\":81");
            assertThat(agent.get("/v1/connect/intentions/exact?source=in&destination=db")
                            .body())
                    .contains("allow");
            assertThat(agent.get("/v1/connect/intentions/exact?source=in&destination=web")
                            .body())
                    .contains("/public");
        }
    }

    private static String expose(TestAgent agent, int exitCode, String... flags)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Executable.path().toString(), "connect", "expose", "-ingress-gateway=in", "-http-addr=" + agent.url()));
        command.addAll(List.of(flags));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
