package dev.praetor.interop.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonText;
import dev.praetor.build.Seed;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares about 10,000 authorization decisions for random policies with Consul's. Needs {@code CONSUL_BINARY}.
 * {@code -Dpraetor.seed=N} selects other policies.
 */
@Tag("slow")
@Tag("consul")
final class SameDecisionsTest {

    private static final int TOKENS = 40;

    /** The maximum number of checks that Consul accepts in one request. */
    private static final int REQUESTS = 64;

    private static final int ROUNDS = 2;
    private static final String MANAGEMENT = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final Pattern RESPONSE = Pattern.compile("\"Allow\": ?(true|false)");

    private final long seed = Seed.VALUE;
    private final Random random = new Random(seed);
    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    /** An authorization check for a named resource or a key prefix. */
    private record AccessCheck(Resource resource, String access, String name) {

        private static final String WRITE_TREE = "write-prefix";

        static AccessCheck random(Random random, RandomPolicies policies, boolean supportsPeering) {
            List<Resource> resources = new ArrayList<>(List.of(Resource.values()));
            if (!supportsPeering) {
                resources.remove(Resource.PEERING);
            }
            Resource resource = resources.get(random.nextInt(resources.size()));
            List<String> accesses =
                    resource == Resource.KEY ? List.of("read", "list", "write", WRITE_TREE) : List.of("read", "write");
            String name = resource == Resource.INTENTION && random.nextInt(4) == 0 ? "*" : policies.name();
            return new AccessCheck(resource, accesses.get(random.nextInt(accesses.size())), name);
        }

        boolean isAllowedBy(Authorizer permissions) {
            if (access.equals(WRITE_TREE)) {
                return permissions.allowsKeyTree(name);
            }
            for (Access each : Access.values()) {
                if (each.text().equals(access)) {
                    return permissions.allows(resource, each, name);
                }
            }
            throw new IllegalStateException(access);
        }

        String json() {
            return "{\"Resource\": " + quoted(resource.text()) + ", \"Access\": " + quoted(access) + ", \"Segment\": "
                    + quoted(name) + "}";
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"deny", "allow"})
    void decisionsMatchConsul(String defaultPolicy) throws RulesException {
        RealConsul executable = RealConsul.require();
        boolean supportsPeering = executable.minorRelease() >= 13;
        RandomPolicies policies = new RandomPolicies(
                random,
                supportsPeering
                        ? List.of("acl", "keyring", "mesh", "operator", "peering")
                        : List.of("acl", "keyring", "mesh", "operator"));
        try (TestAgent consul =
                TestAgent.start(executable, directory, List.of("-dev", "-hcl", settings(defaultPolicy)))) {
            for (int token = 0; token < TOKENS; token++) {
                List<String> texts = policies.next();
                List<RuleSet> rules = new ArrayList<>();
                for (String text : texts) {
                    rules.add(RuleSet.parse(text));
                }
                Authorizer permissions = Authorizer.of(rules, defaultPolicy.equals("allow"));
                String secret = create(consul, token, texts);
                for (int round = 0; round < ROUNDS; round++) {
                    compare(consul, secret, permissions, texts, requests(policies, supportsPeering));
                }
            }
        }
    }

    private static String settings(String defaultPolicy) {
        return """
            disable_update_check = true
            acl {
              enabled = true
              default_policy = "%s"
              tokens { master = "%s" default = "%s" agent = "%s" }
            }
            """.formatted(defaultPolicy, MANAGEMENT, MANAGEMENT, MANAGEMENT);
    }

    /** Stores the policies and returns the secret of a token that has them. */
    private static String create(TestAgent consul, int token, List<String> strings) {
        List<String> links = new ArrayList<>();
        for (int policy = 0; policy < strings.size(); policy++) {
            String name = quoted("policy-" + token + "-" + policy);
            String body = "{\"Name\": " + name + ", \"Rules\": " + quoted(strings.get(policy)) + "}";
            expectSuccess(consul.put("/v1/acl/policy", body));
            links.add("{\"Name\": " + name + "}");
        }
        String secret = new UUID(0xbbbbbbbb_0000_4000L, 0x8000_000000000000L + token).toString();
        expectSuccess(consul.put("/v1/acl/token", "{\"SecretID\": \"" + secret + "\", \"Policies\": " + links + "}"));
        return secret;
    }

    private static void expectSuccess(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private List<AccessCheck> requests(RandomPolicies policies, boolean supportsPeering) {
        List<AccessCheck> requests = new ArrayList<>();
        for (int request = 0; request < REQUESTS; request++) {
            requests.add(AccessCheck.random(random, policies, supportsPeering));
        }
        return requests;
    }

    private void compare(
            TestAgent consul, String secret, Authorizer permissions, List<String> strings, List<AccessCheck> requests) {
        List<Boolean> responses = authorize(consul, secret, requests);
        assertThat(responses).hasSameSizeAs(requests);
        for (int index = 0; index < requests.size(); index++) {
            assertThat(requests.get(index).isAllowedBy(permissions))
                    .as("seed %d: %s with %s", seed, requests.get(index), strings)
                    .isEqualTo(responses.get(index));
        }
    }

    private List<Boolean> authorize(TestAgent consul, String secret, List<AccessCheck> requests) {
        String body = requests.stream().map(AccessCheck::json).collect(Collectors.joining(", ", "[", "]"));
        HttpRequest request = HttpRequest.newBuilder(URI.create(consul.url() + "/v1/internal/acl/authorize"))
                .header("X-Consul-Token", secret)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response;
        try {
            response = client.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
        expectSuccess(response);
        return RESPONSE.matcher(response.body())
                .results()
                .map(answer -> answer.group(1).equals("true"))
                .toList();
    }

    private static String quoted(String text) {
        StringBuilder out = new StringBuilder();
        JsonText.quote(out, text);
        return out.toString();
    }
}
