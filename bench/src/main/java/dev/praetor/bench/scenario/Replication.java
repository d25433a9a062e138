package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Measures how long a new secondary datacenter takes to replicate all tokens and config entries from the primary,
 * counting from the start of its server.
 *
 * @param tokens the number of tokens
 * @param entries the number of service-defaults entries
 */
record Replication(String name, int tokens, int entries) implements Scenario {

    private static final int POLICIES = 20;
    private static final double TIMEOUT_SECONDS = 600;
    private static final String ENTRIES = "/v1/config/service-defaults";

    @Override
    public List<Measurement> run(Target target) throws IOException {
        try (SimpleClient client = new SimpleClient(target.address())) {
            AclData.createPolicies(client, POLICIES);
        }
        Bulk.send(target, tokens, token -> AclData.createTokenRequest(token, IntStream.of(token % POLICIES)));
        Bulk.send(target, entries, Replication::entry);
        ResourceUsage usage = ResourceUsage.of(target);
        long started = System.nanoTime();
        Target secondary = target.joinedDatacenter().orElseThrow();
        try (SimpleClient client = new SimpleClient(secondary.address())) {
            double tokensReplicated = 0;
            double entriesReplicated = 0;
            while (tokensReplicated == 0 || entriesReplicated == 0) {
                double seconds = (System.nanoTime() - started) / 1e9;
                if (seconds > TIMEOUT_SECONDS) {
                    throw new IOException(name + ": replication did not finish within 10 minutes");
                }
                tokensReplicated = tokensReplicated == 0 && hasTokens(client) ? seconds : tokensReplicated;
                entriesReplicated = entriesReplicated == 0 && hasLastEntry(client) ? seconds : entriesReplicated;
                Pause.ofMillis(50);
            }
            double cpu = usage.cpuMicros() / 1e6;
            requireAll(client, "/v1/acl/tokens", "\"AccessorID\"", tokens);
            requireAll(client, ENTRIES, "\"Name\"", entries);
            return List.of(
                    new Measurement(name + ": tokens replicated", "s", tokensReplicated, 1),
                    new Measurement(name + ": config entries replicated", "s", entriesReplicated, 1),
                    new Measurement(name + ": CPU of both servers", "s", cpu));
        }
    }

    /** The token index is reported after the first replication round, which covers all tokens. */
    private static boolean hasTokens(SimpleClient client) throws IOException {
        String status = client.call(Requests.get("/v1/acl/replication")).body();
        return status.matches("(?s).*\"ReplicatedTokenIndex\": ?[1-9].*");
    }

    /** Entries are replicated in name order. */
    private boolean hasLastEntry(SimpleClient client) throws IOException {
        return client.call(Requests.get(ENTRIES + "/" + service(entries - 1))).status() == 200;
    }

    private void requireAll(SimpleClient client, String path, String field, int count) throws IOException {
        int found = client.mustCall(Requests.get(path)).body().split(field, -1).length - 1;
        if (found < count) {
            throw new IOException(name + ": only " + found + " of " + count + " were replicated to " + path);
        }
    }

    private static byte[] entry(int number) {
        return Requests.put("/v1/config", """
            {"Kind": "service-defaults", "Name": "%s", "Protocol": "http", "Meta": {"team": "team-%d"}}\
            """.formatted(service(number), number % 100));
    }

    private static String service(int number) {
        return String.format(Locale.ROOT, "bench-%05d", number);
    }
}
