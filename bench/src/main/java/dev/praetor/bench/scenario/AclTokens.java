package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures the cost of creating, resolving and listing many tokens.
 *
 * @param tokens the number of tokens
 */
record AclTokens(String name, int tokens) implements Scenario {

    private static final int POLICIES = 20;

    @Override
    public List<Measurement> run(Target target) throws IOException {
        try (SimpleClient client = new SimpleClient(target.address())) {
            AclData.createPolicies(client, POLICIES);
            for (int key = 0; key < POLICIES; key++) {
                client.mustCall(Requests.put(key(key), "value"));
            }
            Costly.warmUp(target);
            ResourceUsage memory = ResourceUsage.of(target);
            List<Measurement> results = new ArrayList<>();
            measure(results, target, "created", () -> Bulk.send(target, tokens, AclTokens::createRequest));
            results.add(new Measurement(name + ": memory per token, created", "B", memory.grownBytes() / tokens));
            measure(results, target, "used once", () -> Bulk.send(target, tokens, AclTokens::readRequest));
            results.add(new Measurement(name + ": memory per token, used", "B", memory.grownBytes() / tokens));
            measure(results, target, "listed", () -> client.download(Requests.get("/v1/acl/tokens")));
            return results;
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private void measure(List<Measurement> results, Target target, String label, Step step) throws IOException {
        ResourceUsage usage = ResourceUsage.of(target);
        long started = System.nanoTime();
        step.run();
        results.add(new Measurement(name + ": " + label, "s", (System.nanoTime() - started) / 1e9));
        results.add(new Measurement(name + ": " + label + ", CPU per token", "us", usage.cpuMicros() / tokens));
    }

    private static byte[] createRequest(int token) {
        return AclData.createTokenRequest(token, IntStream.of(token % POLICIES));
    }

    /** Reads a key that the token's policy names. */
    private static byte[] readRequest(int token) {
        return AclData.withToken(token, Requests.get(key(token % POLICIES)));
    }

    private static String key(int number) {
        return "/v1/kv/bench/get/" + number;
    }
}
