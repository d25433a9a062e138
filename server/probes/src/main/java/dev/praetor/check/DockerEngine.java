package dev.praetor.check;

import dev.praetor.base.http.Connector;
import dev.praetor.base.http.SharedTls;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebConnection;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonText;
import dev.praetor.base.json.JsonTree;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.Deadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs a command in a container through the Docker Engine API, and reports failures with Consul's messages. Methods
 * block until the deadline at most.
 */
record DockerEngine(DockerHost host, Deadline deadline) {

    /** The size limit for exec API responses, which are normally a few hundred bytes. */
    private static final int MAX_RESPONSE_BYTES = 64 * 1024;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Map<String, List<String>> HEADERS =
            Map.of("User-Agent", List.of("Consul Health Check"), "Content-Type", List.of("application/json"));

    /** Creates an exec instance and returns its ID. */
    String create(String container, List<String> command) throws IOException {
        StringBuilder body = new StringBuilder(
                "{\"AttachStdin\":false,\"AttachStdout\":true,\"AttachStderr\":true,\"Tty\":false,\"Cmd\":[");
        for (int i = 0; i < command.size(); i++) {
            body.append(i == 0 ? "" : ",");
            JsonText.quote(body, command.get(i));
        }
        String path = "/containers/" + URLEncoder.encode(container, StandardCharsets.UTF_8) + "/exec";
        CheckHttpResponse response =
                call("create", container, "POST", path, body.append("]}").toString(), MAX_RESPONSE_BYTES);
        return switch (response.code()) {
            case 201 -> field(response, "Id", "create exec response for container " + container);
            case 404 -> throw new IOException("create exec failed for unknown container " + container);
            case 409 ->
                throw new IOException("create exec failed since container " + container + " is paused or stopped");
            default ->
                throw new IOException("create exec failed for container " + container + " with status "
                        + response.code() + ": " + response.body());
        };
    }

    /** Runs an exec instance to completion and returns its output. */
    String start(String container, String command, int outputMaximum) throws IOException {
        CheckHttpResponse response = call(
                "start",
                container,
                "POST",
                "/exec/" + command + "/start",
                "{\"Detach\":false,\"Tty\":true}",
                outputMaximum);
        return switch (response.code()) {
            case 200 -> response.output();
            case 404 ->
                throw new IOException("start exec failed for container " + container + ": invalid exec id " + command);
            case 409 ->
                throw new IOException("start exec failed since container " + container + " is paused or stopped");
            default ->
                throw new IOException("start exec failed for container " + container + " with status " + response.code()
                        + ": body: " + response.body() + " err: <nil>");
        };
    }

    /** Waits for a command's exit code. The engine may close the output before it records the exit. */
    int exitCode(String container, String command) throws IOException {
        CheckHttpResponse response = inspect(container, command);
        String context = "inspect exec response for container " + container;
        while (Boolean.TRUE.equals(fields(response, context).get("Running"))) {
            pause();
            // Fails once the deadline has passed.
            response = inspect(container, command);
        }
        String code = field(response, "ExitCode", context);
        try {
            return Integer.parseInt(code);
        } catch (NumberFormatException cause) {
            throw new IOException(context + " cannot be parsed: ExitCode is " + code, cause);
        }
    }

    private static void pause() throws InterruptedIOException {
        try {
            Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the exit code");
        }
    }

    private CheckHttpResponse inspect(String container, String command) throws IOException {
        CheckHttpResponse response =
                call("inspect", container, "GET", "/exec/" + command + "/json", "", MAX_RESPONSE_BYTES);
        if (response.code() == 404) {
            throw new IOException("inspect exec failed for container " + container + ": invalid exec id " + command);
        }
        if (response.code() != 200) {
            throw new IOException("inspect exec failed for container " + container + " with status " + response.code()
                    + ": " + response.body());
        }
        return response;
    }

    private static String field(CheckHttpResponse response, String name, String context) throws IOException {
        Object value = fields(response, context).get(name);
        if (value == null) {
            throw new IOException(context + " cannot be parsed: it has no " + name);
        }
        return String.valueOf(value);
    }

    private static Map<?, ?> fields(CheckHttpResponse response, String context) throws IOException {
        try {
            Object parsed = JsonTree.parse(response.body().getBytes(StandardCharsets.UTF_8));
            return parsed instanceof Map<?, ?> fields ? fields : Map.of();
        } catch (JsonSyntaxException cause) {
            throw new IOException(context + " cannot be parsed: " + cause.getMessage(), cause);
        }
    }

    /** @param step names the step of the exec in errors */
    private CheckHttpResponse call(String step, String container, String method, String path, String body, int maximum)
            throws IOException {
        Url url = new Url("http", "", host.address().replace("/", "%2F"), path, "");
        WebRequest request = new WebRequest(
                method, url, host.unix() ? "docker" : host.address(), HEADERS, body.getBytes(StandardCharsets.UTF_8));
        try {
            WebConnection connection = host.unix()
                    ? Connector.openUnix(host.address(), deadline)
                    : new Connector(ProxySettings.NONE, SharedTls.system()).open(url, deadline);
            return CheckHttpResponse.fetch(connection, request, maximum, 0);
        } catch (IOException cause) {
            throw new IOException(
                    step + " exec failed for container " + container + ": " + request + ": " + cause.getMessage(),
                    cause);
        }
    }
}
