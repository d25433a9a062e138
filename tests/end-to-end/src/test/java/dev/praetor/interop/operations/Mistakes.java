package dev.praetor.interop.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Performs the steps that an agent must reject. Most also have a valid part, which shows if they are partly applied. */
record Mistakes(Machines machines, Step step) {

    static final List<String> CALLS = List.of(
            "denied-registration",
            "denied-deregistration",
            "denied-maintenance",
            "invalid-check",
            "script-in-sidecar",
            "unknown-service",
            "invalid-snapshot");
    static final List<String> FILES = List.of("syntax", "unknown-service", "script");

    /** The reasons for which the servers reject a configured service. The last one removes the service. */
    static final List<String> SERVICES = List.of("address", "token", "address-and-token", "none");

    /** The prefix of those services' IDs. An agent may list them, but the catalog must not. */
    static final String UNACCEPTABLE = "unacceptable-";

    private static final String REGISTER = "agent/service/register?replace-existing-checks";

    /** Invalid because script checks are disabled. */
    private static final Map<String, ?> SCRIPT = Map.of("name", "script", "args", List.of("true"), "interval", "1s");

    void call(Tokens tokens) {
        String id = step.id();
        Api otherApplication =
                api().as(tokens.secret(step.node(), Service.namesOf(id).contains("db") ? "a" : "c"));
        switch (step.get("error")) {
            case "denied-registration" -> expect(403, otherApplication, REGISTER, service("port", 1));
            case "denied-deregistration" -> expect(403, otherApplication, "agent/service/deregister/" + id, Map.of());
            case "denied-maintenance" ->
                expect(403, otherApplication, "agent/service/maintenance/" + id + "?enable=true", Map.of());
            case "invalid-check" ->
                expect(400, api(), REGISTER, service("check", Map.of("ttl", "1h", "status", "fine")));
            case "script-in-sidecar" ->
                expect(500, api(), REGISTER, service("connect", Map.of("sidecar_service", Map.of("check", SCRIPT))));
            case "unknown-service" ->
                expect(
                        404,
                        api(),
                        "agent/check/register",
                        Map.of("Name", "service:" + id, "ServiceID", "unknown", "TTL", "1h"));
            case "invalid-snapshot" -> expect(500, api(), "snapshot", Map.of());
            default -> throw new IllegalArgumentException("unknown error in " + step);
        }
    }

    void reload() throws IOException {
        Map<String, ?> check = step.get("error").equals("script")
                ? SCRIPT
                : Map.of("name", "orphan", "service_id", "unknown", "ttl", "1h");
        byte[] content = Api.encode(Map.of(
                "service", Map.of("id", "rejected", "name", "web"),
                "acl", Map.of("tokens", Map.of("default", "rejected")),
                "check", check));
        // The name sorts last, so that this file's token would win.
        Path file = machines.file(step.node(), "wrong.json");
        Files.write(file, step.get("error").equals("syntax") ? Arrays.copyOf(content, content.length / 2) : content);
        expect(500, api(), "agent/reload", Map.of());
        Files.delete(file);
    }

    /** Unlike the other mistakes, this one stays, so that later steps show whether it holds anything back. */
    void defineUnacceptableService() throws IOException {
        List<Map<String, ?>> services = new ArrayList<>();
        if (step.get("error").contains("address")) {
            services.add(Map.of("id", UNACCEPTABLE + "address", "name", "web", "address", "0.0.0.0"));
        }
        if (step.get("error").contains("token")) {
            services.add(Map.of("id", UNACCEPTABLE + "token", "name", "web", "token", "unknown"));
        }
        Files.write(machines.file(step.node(), "unacceptable.json"), Api.encode(Map.of("services", services)));
        api().put("agent/reload");
    }

    /** Replaces the directory of registrations with a file, because permissions do not stop root. */
    void registerWithoutDisk() throws IOException {
        Path directory = Files.createDirectories(machines.file(step.node(), "data/services"));
        Path moved = Files.move(directory, directory.resolveSibling("services.moved"));
        Files.createFile(directory);
        expect(500, api(), REGISTER, service("port", 1));
        Files.delete(directory);
        Files.move(moved, directory);
    }

    private Map<String, ?> service(String field, Object value) {
        return Map.of(
                "id",
                step.id(),
                "name",
                Service.namesOf(step.id()).getFirst(),
                "tags",
                List.of("rejected"),
                field,
                value);
    }

    private Api api() {
        return machines.api(step.node());
    }

    private static void expect(int status, Api api, String path, Map<String, ?> body) {
        HttpResponse<byte[]> response = api.send("PUT", path, Api.encode(body));
        assertThat(response.statusCode())
                .as("%s: %s", path, new String(response.body(), UTF_8))
                .isEqualTo(status);
    }
}
