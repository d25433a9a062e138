package dev.praetor.client.http;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.core.ClientBuilder;
import dev.praetor.client.time.ManualClientThread;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A client with a manual clock, connected to a scripted agent. */
public final class ClientFixture implements AutoCloseable {

    public final ScriptedServer server = new ScriptedServer();
    public final ManualClientThread thread = new ManualClientThread();
    public final PraetorClient client;

    /** @param others further agents, which the client tries after {@link #server} */
    public ClientFixture(ScriptedServer... others) {
        String[] addresses = Stream.concat(Stream.of(server), Stream.of(others))
                .map(ScriptedServer::url)
                .toArray(String[]::new);
        client = new ClientBuilder().addresses(addresses).token("secret").build(thread, () -> {});
    }

    /** Calls the client on another thread so that the test can respond. */
    public <T> CompletableFuture<T> callAsync(Supplier<T> call) {
        return client.async(call);
    }

    /** Stops the server, then advances the clock until the client gives up releasing its resources. */
    @Override
    public void close() {
        server.close();
        CompletableFuture<Void> closed = CompletableFuture.runAsync(client::close);
        while (!closed.isDone()) {
            thread.advance(Duration.ofMillis(100));
        }
        thread.close();
    }
}
