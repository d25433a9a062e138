package dev.praetor.interop.sync;

import static dev.praetor.interop.agent.DefaultDenyAgents.ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram.Result;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.interop.doctor.Doctor;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A directory and a prefix of their own on an agent, and commands that run in this process.
 *
 * @param address where commands are sent, which may be a proxy for the agent
 */
record SyncFixture(TestAgent agent, String address, String token, Path directory, String prefix) {

    static SyncFixture of(TestAgent agent, Path parent) throws IOException {
        String name = "p" + UUID.randomUUID().toString().substring(0, 8);
        return new SyncFixture(agent, agent.url(), ROOT, Files.createDirectory(parent.resolve(name)), name + "/");
    }

    /** Returns a copy with a new token. In the rules, {@code PREFIX} stands for the prefix. */
    SyncFixture withRules(String rules) {
        String secret = UUID.randomUUID().toString();
        DefaultDenyAgents.createToken(
                agent, secret, rules.replace("PREFIX", prefix).replace('\'', '"'));
        return withToken(secret);
    }

    SyncFixture withToken(String secret) {
        return new SyncFixture(agent, address, secret, directory, prefix);
    }

    Path file(String name, String content) throws IOException {
        return file(name, content.getBytes(UTF_8));
    }

    Path file(String name, byte[] content) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, content);
    }

    Result run(String... arguments) {
        return new Doctor(Map.of("CONSUL_HTTP_ADDR", address, "CONSUL_HTTP_TOKEN", token)).run(arguments);
    }

    /** Runs {@code kv sync}. The output has {@code P/} in place of the prefix, and {@code D} for the directory. */
    Result sync(String... flags) {
        List<String> arguments = new ArrayList<>(List.of("kv", "sync"));
        arguments.addAll(List.of(flags));
        arguments.addAll(List.of(directory.toString(), prefix.substring(0, prefix.length() - 1)));
        Result result = run(arguments.toArray(String[]::new));
        return new Result(
                arguments,
                result.status(),
                result.output().replace(directory.toString(), "D").replace(prefix, "P/"));
    }

    /** Starts {@code kv sync -yes -format=json} as a process, which writes the JSON object to a file. */
    Process start(Path output, String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(Executable.path(), "kv", "sync", "-yes", "-format=json"));
        command.addAll(List.of(flags));
        command.addAll(List.of(directory.toString(), prefix));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(Map.of("CONSUL_HTTP_ADDR", address, "CONSUL_HTTP_TOKEN", token));
        return builder.start();
    }

    /** Runs a sync that must fail without changing a key, and returns its output. */
    String failedSync(String... flags) {
        String before = listing();
        List<String> all = new ArrayList<>(List.of(flags));
        all.add("-yes");
        Result result = sync(all.toArray(String[]::new));
        assertThat(result.status()).as(result.output()).isEqualTo(1);
        assertThat(listing()).isEqualTo(before);
        return result.output();
    }

    /** Like {@link #failedSync}, and the plan must fail with the same output. */
    String failedPlan(String... flags) {
        Result plan = sync(flags);
        assertThat(plan.status()).as(plan.output()).isEqualTo(1);
        assertThat(failedSync(flags)).isEqualTo(plan.output());
        return plan.output();
    }

    /** Sends a PUT with the management token, which must succeed. */
    String request(String path, String body) {
        HttpResponse<String> response = agent.put(path + (path.contains("?") ? "&" : "?") + "token=" + ROOT, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    /** @param name may end with a query */
    void put(String name, String value) {
        request("/v1/kv/" + prefix + name, value);
    }

    String value(String name) {
        return agent.get("/v1/kv/" + prefix + name + "?raw&token=" + ROOT).body();
    }

    /** Returns the entries under the prefix as JSON, with their indexes. */
    String listing() {
        return agent.get("/v1/kv/" + prefix + "?recurse&token=" + ROOT).body();
    }

    List<String> names() {
        return withToken(ROOT)
                .run("kv", "get", "-keys", "-separator=", prefix)
                .output()
                .lines()
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    String index() {
        return agent.get("/v1/kv/" + prefix + "?keys&token=" + ROOT)
                .headers()
                .firstValue("X-Consul-Index")
                .orElseThrow();
    }
}
