package dev.praetor.interop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.AgentProcess;
import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * A Consul or Praetor agent that keeps its ports and data across restarts. Requests carry the management token and are
 * thread-safe; the test thread owns the process.
 */
final class Machine extends AgentProcess {
    static final String TOKEN = "11111111-1111-1111-1111-111111111111";

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String executable;
    private final String name;
    private final Path directory;
    private final List<String> flags = new ArrayList<>();

    Machine(String executable, String name, Path directory) {
        super(
                directory.resolve(name + ".log"),
                freePorts("http", "dns", "server", "serf_lan", "serf_wan", "grpc", "grpc_tls"),
                TIMEOUT);
        this.executable = executable;
        this.name = name;
        this.directory = directory;
        flags.addAll(List.of("-node=" + name, "-bind=127.0.0.1", "-data-dir=" + directory.resolve(name)));
        configure("disable_update_check = true");
        configure("ports { " + formatPorts("%s = %d") + " }");
    }

    /** Adds HCL for the next start. Later settings override earlier ones. */
    Machine configure(String hcl) {
        if (!hcl.isEmpty()) {
            flags.add("-hcl=" + hcl);
        }
        return this;
    }

    /** Starts the process and returns at once. */
    Machine start() {
        startProcess(List.of(executable), flags, Map.of());
        return this;
    }

    String name() {
        return name;
    }

    String address(String kind) {
        return "127.0.0.1:" + port(kind);
    }

    CompletableFuture<HttpResponse<String>> sendAsync(String method, String path, String body) {
        return HTTP.sendAsync(
                HttpRequest.newBuilder(URI.create("http://" + address("http") + path))
                        .header("X-Consul-Token", TOKEN)
                        .timeout(TIMEOUT)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Returns the response, whatever its status. A {@code token} parameter replaces the management token. */
    HttpResponse<String> send(String method, String path, String body) {
        return sendAsync(method, path, body).join();
    }

    /** Returns the body of a request that must succeed. */
    String call(String method, String path, String body) {
        HttpResponse<String> response = send(method, path, body);
        assertThat(response.statusCode())
                .as("%s %s on %s: %s", method, path, name, response.body())
                .isEqualTo(200);
        return response.body();
    }

    String get(String path) {
        return call("GET", path, "");
    }

    String put(String path, String body) {
        return call("PUT", path, body);
    }

    /** Returns the first string field with this name in a JSON document. */
    static String field(String json, String name) {
        Matcher value = Pattern.compile("\"" + name + "\":\\s*\"([^\"]*)\"").matcher(json);
        assertThat(value.find()).as("%s in %s", name, json).isTrue();
        return value.group(1);
    }

    /** Returns the A records of a name. */
    List<String> resolve(String host) throws IOException {
        SimpleResolver resolver =
                new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), port("dns")));
        Message query =
                Message.newQuery(org.xbill.DNS.Record.newRecord(Name.fromString(host, Name.root), Type.A, DClass.IN));
        return resolver.send(query).getSection(Section.ANSWER).stream()
                .map(org.xbill.DNS.Record::rdataToString)
                .toList();
    }

    /** Returns the variables that point a CLI at this agent. */
    Map<String, String> environment() {
        return Map.of("CONSUL_HTTP_ADDR", address("http"), "CONSUL_HTTP_TOKEN", TOKEN);
    }

    /** Runs a command of this agent's own binary against it. */
    ExternalProgram.Result run(String... arguments) {
        return run(TIMEOUT, arguments);
    }

    ExternalProgram.Result run(Duration timeout, String... arguments) {
        List<String> command = new ArrayList<>(List.of(executable));
        command.addAll(List.of(arguments));
        return ExternalProgram.runToExit(timeout, directory, environment(), command);
    }

    /** Returns whether this server leads its own Raft cluster. */
    boolean isLeader() {
        return isRunning() && field(get("/v1/agent/self"), "leader").equals("true");
    }

    boolean isRunning() {
        return isAlive();
    }

    /** Runs {@code leave}, and waits for the process to exit. */
    void leave() {
        run("leave").assertSuccess();
        awaitExit();
    }
}
