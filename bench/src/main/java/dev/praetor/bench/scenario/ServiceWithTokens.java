package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.IOException;
import java.util.stream.IntStream;

/**
 * A service with ten instances, one of them flapping, watched with tokens that can all read it.
 *
 * @param tokens the number of tokens, each with different rules
 */
record ServiceWithTokens(int tokens) implements Watchers.Subject {

    private static final String SERVICE = "bench-ten";

    @Override
    public void prepare(SimpleClient client) throws IOException {
        CatalogData.register(client, SERVICE, 10);
        AclData.createPolicies(client, tokens);
        for (int token = 0; token < tokens; token++) {
            client.mustCall(AclData.createTokenRequest(token, IntStream.of(token)));
        }
    }

    @Override
    public String path() {
        return "/v1/health/service/" + SERVICE;
    }

    @Override
    public byte[] request(int watcher, String blocking) {
        return AclData.withToken(watcher % tokens, Requests.get(blocking));
    }

    @Override
    public byte[] write(int round) {
        return CatalogData.registration(SERVICE, 7, round % 2 == 0 ? "critical" : "passing");
    }
}
