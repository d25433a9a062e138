package dev.praetor.agent.stream;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.call.MemoryBudget;
import dev.praetor.server.endpoint.health.HealthServiceNodes.Matching;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The instances of a service at one index. Readers with the same filter share a response as long as the memory budget has room for it. Thread-safe. */
final class KnownInstances {

    /** How many different filters have shared responses. */
    private static final int MAX_SHARED = 16;

    /** The estimated size in bytes of a response or an encoding, without its content. */
    private static final int ENTRY = 512;

    private final @Unsigned long index;
    private final List<CheckServiceNode> instances;
    private final MemoryBudget memory;
    private final Map<Matching, RpcResponse<IndexedCheckServiceNodes>> responses = new ConcurrentHashMap<>();
    private long charged;
    private boolean released;

    KnownInstances(@Unsigned long index, List<CheckServiceNode> instances, MemoryBudget memory) {
        this.index = index;
        this.instances = instances;
        this.memory = memory;
    }

    /** Returns whether this state is newer than a reader's index. Always true for index 0. */
    boolean isAfter(@Unsigned long known) {
        return known == 0 || Long.compareUnsigned(index, known) > 0;
    }

    boolean isSameAs(KnownInstances other) {
        return index == other.index && instances.equals(other.instances);
    }

    /**
     * Returns the instances that match a filter.
     *
     * @param filterBytes the estimated size of the filter
     */
    RpcResponse<IndexedCheckServiceNodes> response(Matching matching, long filterBytes) {
        RpcResponse<IndexedCheckServiceNodes> created = responses.get(matching);
        if (created != null) {
            return created;
        }
        return responses.size() < MAX_SHARED && charge(ENTRY + filterBytes + (long) Long.BYTES * instances.size())
                ? responses.computeIfAbsent(matching, expected -> create(expected, new ChargedEncodings()))
                : create(matching, Encodings.NONE);
    }

    private RpcResponse<IndexedCheckServiceNodes> create(Matching matching, Encodings encodings) {
        QueryMeta meta = new QueryMeta(index, Duration.ZERO, false, "", false, StreamedHealth.STREAMING, false);
        return new RpcResponse<>(new IndexedCheckServiceNodes(matching.see(instances), meta), encodings);
    }

    private synchronized boolean charge(long bytes) {
        if (released || !memory.take(bytes)) {
            return false;
        }
        charged += bytes;
        return true;
    }

    /** Returns the memory of the shared responses to the budget. Idempotent. */
    synchronized void release() {
        released = true;
        memory.release(charged);
        charged = 0;
    }

    /** Keeps the encodings of one response that fit into the budget. Writers hold this object's lock, so concurrent readers encode once. */
    private final class ChargedEncodings implements Encodings {

        private final Map<Object, byte[]> forms = new ConcurrentHashMap<>();

        @Override
        public byte[] get(Object form, Supplier<byte[]> encoder) {
            byte[] kept = forms.get(form);
            return kept == null ? encode(form, encoder) : kept;
        }

        private synchronized byte[] encode(Object form, Supplier<byte[]> encoder) {
            byte[] kept = forms.get(form);
            if (kept != null) {
                return kept;
            }
            byte[] encoded = encoder.get();
            if (charge(ENTRY + (long) encoded.length)) {
                forms.put(form, encoded);
            }
            return encoded;
        }

        @Override
        public boolean contains(Object form) {
            return forms.containsKey(form);
        }
    }
}
