package dev.praetor.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonTree;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Calls the HTTP API of one embedded server with one token. */
record ApiClient(int port, String token) {

    static final String ROOT = "root";
    static final String ACLS =
            "acl { enabled = true default_policy = \"deny\" tokens { initial_management = \"root\" agent = \"root\" }"
                    + " }";
    static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** A token with a policy of its own. */
    record Token(ApiClient client, String accessor, String policy) {}

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/" + path))
                .header("X-Consul-Token", token)
                .timeout(Duration.ofMinutes(1));
    }

    HttpResponse<String> send(String method, String path, String body) {
        return HTTP.sendAsync(
                        request(path)
                                .method(method, HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }

    HttpResponse<String> get(String path) {
        return send("GET", path, "");
    }

    HttpResponse<String> put(String path, String body) {
        return succeeded(send("PUT", path, body));
    }

    HttpResponse<String> delete(String path) {
        return succeeded(send("DELETE", path, ""));
    }

    byte[] saveSnapshot() throws IOException, InterruptedException {
        return HTTP.send(request("snapshot").build(), HttpResponse.BodyHandlers.ofByteArray())
                .body();
    }

    void restoreSnapshot(byte[] snapshot) throws IOException, InterruptedException {
        HttpRequest restore = request("snapshot")
                .PUT(HttpRequest.BodyPublishers.ofByteArray(snapshot))
                .build();
        succeeded(HTTP.send(restore, HttpResponse.BodyHandlers.ofString()));
    }

    private static HttpResponse<String> succeeded(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response;
    }

    HttpResponse<String> register(String node, String service, String status, String output) {
        return put("catalog/register", """
            {"Node": "%1$s", "Address": "10.0.0.1", "Service": {"Service": "%2$s", "Tags": ["%1$s"]},
             "Check": {"CheckID": "%2$s", "Name": "c", "ServiceID": "%2$s", "Status": "%3$s", "Output": "%4$s"}}
            """.formatted(node, service, status, output));
    }

    /** Creates a token. The rules use single quotes. */
    Token createToken(String name, String rules) {
        Object policy = field(json(put("acl/policy", policy(name, rules)).body()), "ID");
        Object created = json(put("acl/token", "{\"Policies\": [{\"ID\": \"" + policy + "\"}]}")
                .body());
        return new Token(
                new ApiClient(port, field(created, "SecretID").toString()),
                field(created, "AccessorID").toString(),
                policy.toString());
    }

    void changeRules(Token changed, String rules) {
        put("acl/policy/" + changed.policy(), policy(changed.policy(), rules));
    }

    private static String policy(String name, String rules) {
        return "{\"Name\": \"" + name + "\", \"Rules\": \"" + rules.replace("'", "\\\"") + "\"}";
    }

    /** Returns the rows of a list, which are none if the response is a 404. */
    static List<?> rows(HttpResponse<String> response) {
        return response.statusCode() == 404
                ? List.of()
                : (List<?>) json(succeeded(response).body());
    }

    static Object json(String text) {
        return Objects.requireNonNull(JsonTree.parse(text.getBytes(StandardCharsets.UTF_8)));
    }

    static Object field(Object object, String name) {
        return Objects.requireNonNull(((Map<?, ?>) object).get(name), name);
    }

    static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }
}
