package dev.praetor.bench.load;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Predicate;

/** A loop of blocking queries that always has one in flight, and needs no thread. Not thread-safe. */
public final class BlockingWatcher implements Closeable {

    private final SimpleClient client;
    private final String path;
    private final String token;

    /** Reads the current result, and starts waiting for the next. An empty token selects the agent's default. */
    public BlockingWatcher(InetSocketAddress agent, String path, String token, Duration timeout) throws IOException {
        this.client = new SimpleClient(agent, timeout);
        this.path = path + (path.contains("?") ? "&" : "?") + "wait=10m&index=";
        this.token = token;
        send(0);
        await(_ -> true);
    }

    /** Returns the first response that matches. */
    public SimpleClient.Result await(Predicate<SimpleClient.Result> expected) throws IOException {
        while (true) {
            SimpleClient.Result result = client.receive();
            if (result.status() == 200 || result.status() == 404) {
                send(result.index());
            }
            if (expected.test(result)) {
                return result;
            }
            if (result.status() != 404) {
                result.requireOk();
            }
        }
    }

    private void send(long index) throws IOException {
        byte[] request = Requests.get(path + index);
        client.send(token.isEmpty() ? request : Requests.withToken(request, token));
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
