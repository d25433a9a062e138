package dev.praetor.agent.discover;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.process.ChildProcess;
import dev.praetor.base.process.ProcessStreams;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the {@code exec} plugin of a kubeconfig user, as the kubeconfig files of EKS, GKE and AKS require. */
final class CredentialPlugin {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private CredentialPlugin() {}

    /** Returns the {@code status} of the plugin's {@code ExecCredential}. Its output appears in no error. */
    static JsonNode run(JsonNode exec, Path kubeconfig, CloudEnvironment environment) throws IOException {
        String program = exec.text("command");
        List<String> command = new ArrayList<>();
        command.add(
                program.contains("/")
                        ? kubeconfig.toAbsolutePath().resolveSibling(program).toString()
                        : program);
        exec.list("args").forEach(argument -> command.add(argument.text()));
        Map<String, String> variables = new HashMap<>(environment.variables());
        exec.list("env").forEach(variable -> variables.put(variable.text("name"), variable.text("value")));
        Map<String, ?> request = Map.of(
                "apiVersion", exec.text("apiVersion"), "kind", "ExecCredential", "spec", Map.of("interactive", false));
        variables.put("KUBERNETES_EXEC_INFO", new String(JsonWriter.encode(request, Codecs.ANY), UTF_8));
        try {
            JsonNode status = JsonNode.parse(output(command, variables)).get("status");
            if (status.text("token").isEmpty()
                    && status.text("clientCertificateData").isEmpty()) {
                throw new IOException("it returned no token or certificate");
            }
            return status;
        } catch (IOException failure) {
            throw new IOException(
                    "credential plugin " + GoQuote.quote(program) + " failed: " + failure.getMessage(), failure);
        }
    }

    private static byte[] output(List<String> command, Map<String, String> variables) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ProcessStreams streams = new ProcessStreams.Piped(
                new byte[0],
                (bytes, length) -> output.write(bytes, 0, Math.min(length, MAX_OUTPUT_BYTES - output.size())),
                (_, _) -> {});
        try (ChildProcess plugin = ChildProcess.start(command, variables, streams)) {
            if (!plugin.awaitExit(TIMEOUT)) {
                plugin.kill();
                throw new IOException("it did not exit within " + TIMEOUT.toSeconds() + "s");
            }
            int exitCode = plugin.await();
            if (exitCode != 0) {
                throw new IOException("exit status " + exitCode);
            }
            return output.toByteArray();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
