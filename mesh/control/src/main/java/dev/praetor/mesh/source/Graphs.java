package dev.praetor.mesh.source;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.envoy.resource.Key;
import dev.praetor.mesh.graph.Graph;
import dev.praetor.mesh.graph.GraphMemory;
import dev.praetor.mesh.graph.Result;
import dev.praetor.mesh.graph.Watch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Keeps one graph for each pair of audiences that has observers, and separate ones for proxies with and without
 * post-quantum key exchange. Different graphs run in parallel. Thread-safe.
 */
public final class Graphs {

    private final Environment agent;
    private final Executor pool;
    private final GraphMemory memory;

    @GuardedBy("this")
    private final Map<Audiences, Shared> graphs = new HashMap<>();

    private record Audiences(Grant.Audience inputs, Grant.Audience leaves, boolean postQuantum) {}

    private final class Shared {

        private final Executor executor = SerialExecutor.fair("xds_graph", pool);
        private final SharedTokens tokens;
        private final SharedTokens leafTokens;
        private final Graph graph;

        /** Guarded by the lock of {@link Graphs}. */
        private int observers;

        Shared(Audiences audiences) {
            tokens = new SharedTokens(audiences.inputs(), agent.grants());
            leafTokens = new SharedTokens(audiences.leaves(), agent.grants());
            graph = new Graph(
                    executor, new Sources(agent, executor, tokens, leafTokens, audiences.postQuantum()), memory);
        }
    }

    public Graphs(Environment agent, Executor pool) {
        this.agent = agent;
        this.pool = pool;
        this.memory = new GraphMemory(agent.timers());
    }

    /**
     * Observes a key whose inputs are read with the given permissions. The callbacks run on the pool, and may still run
     * shortly after the watch is closed.
     *
     * @param leafGrant reads the leaf certificates and their private keys
     * @param postQuantum the value of {@link dev.praetor.envoy.input.Input.PostQuantum}
     * @param onSuspectToken called when a token may no longer have these permissions
     */
    public synchronized <T> Watch observe(
            Grant grant,
            Grant leafGrant,
            boolean postQuantum,
            Key<T> key,
            Consumer<Result<T>> listener,
            Runnable onSuspectToken) {
        Audiences audiences = new Audiences(grant.audience(), leafGrant.audience(), postQuantum);
        Shared shared = graphs.computeIfAbsent(audiences, Shared::new);
        shared.observers++;
        List<Watch> held = new ArrayList<>(3);
        shared.executor.execute(() -> {
            held.add(shared.tokens.add(grant.token(), onSuspectToken));
            held.add(shared.leafTokens.add(leafGrant.token(), onSuspectToken));
            held.add(shared.graph.observe(key, listener));
        });
        return () -> {
            shared.executor.execute(() -> held.forEach(Watch::close));
            release(audiences, shared);
        };
    }

    private synchronized void release(Audiences audiences, Shared shared) {
        if (--shared.observers == 0) {
            graphs.remove(audiences);
        }
    }

    /** Returns the number of graphs. */
    public synchronized int size() {
        return graphs.size();
    }
}
