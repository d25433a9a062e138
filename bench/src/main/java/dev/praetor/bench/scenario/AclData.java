package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Test data for ACL scenarios: policies, and tokens with predictable secrets. */
final class AclData {

    private AclData() {}

    /** Creates policies numbered from 0 to {@code count - 1}. */
    static void createPolicies(SimpleClient client, int count) throws IOException {
        for (int policy = 0; policy < count; policy++) {
            String rules = rules(policy).replace("\"", "\\\"").replace("\n", "\\n");
            client.mustCall(Requests.put(
                    "/v1/acl/policy", "{\"Name\": \"bench-" + policy + "\", \"Rules\": \"" + rules + "\"}"));
        }
    }

    /**
     * Every policy grants read access to these scenarios' services and nodes. The first ten together cover all keys of
     * {@code kv-get}.
     */
    private static String rules(int policy) {
        return """
            key "bench/get/%1$d" { policy = "read" }
            key_prefix "bench/get/%1$d" { policy = "read" }
            key_prefix "application-%1$d/" { policy = "write" }
            service "bench-ten" { policy = "read" }
            service "application-%1$d" { policy = "write" }
            service_prefix "application-%1$d-" { policy = "read" }
            node "bench-ten-node-%1$d" { policy = "read" }
            node_prefix "bench-ten-" { policy = "read" }
            node_prefix "application-%1$d-" { policy = "read" }
            session_prefix "application-%1$d-" { policy = "write" }
            """.formatted(policy);
    }

    /** Returns the request that creates a token with the given policies. */
    static byte[] createTokenRequest(int token, IntStream policies) {
        String links = policies.mapToObj(policy -> "{\"Name\": \"bench-" + policy + "\"}")
                .collect(Collectors.joining(", ", "[", "]"));
        return Requests.put("/v1/acl/token", "{\"SecretID\": \"" + secret(token) + "\", \"Policies\": " + links + "}");
    }

    /** Adds a token to a request. */
    static byte[] withToken(int token, byte[] request) {
        return Requests.withToken(request, secret(token));
    }

    /** Creates a token with 20 policies and adds it to each request. */
    static List<byte[]> withOneToken(SimpleClient client, List<byte[]> requests) throws IOException {
        int policies = 20;
        createPolicies(client, policies);
        client.mustCall(createTokenRequest(0, IntStream.range(0, policies)));
        List<byte[]> authorized = new ArrayList<>();
        for (byte[] request : requests) {
            authorized.add(withToken(0, request));
        }
        return authorized;
    }

    private static String secret(int token) {
        return new UUID(0xbe0c_0000_0000_4000L, 0x8000_0000_0000_0000L + token).toString();
    }
}
