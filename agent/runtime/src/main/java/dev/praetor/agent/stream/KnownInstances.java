package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.filter.FilterSize;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.endpoint.health.HealthServiceNodes;
import dev.praetor.server.endpoint.health.HealthServiceNodes.Matching;
import dev.praetor.state.table.HeapSize;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The instances of a service at one index. Readers with the same filter share a response as long as the memory budget
 * has room for it. Thread-safe.
 */
final class KnownInstances {

    /** How many different filters have shared responses. */
    private static final int MAX_SHARED = 16;

    /** The estimated size in bytes of a response, without its content. */
    private static final int ENTRY_OVERHEAD = 512;

    /** The size in bytes that most DNS responses stay below. */
    private static final int SMALL_ENCODING = 4096;

    private final @Unsigned long index;
    private final InstanceSet instances;
    private final List<CheckServiceNode> updated;
    private final HeapPool memory;
    private final Map<Matching, RpcResponse<IndexedCheckServiceNodes>> responses = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private long charged;

    @GuardedBy("this")
    private boolean released;

    KnownInstances(@Unsigned long index, InstanceSet instances, List<CheckServiceNode> updated, HeapPool memory) {
        this.updated = updated;
        this.index = index;
        this.instances = instances;
        this.memory = memory;
    }

    @Unsigned
    long index() {
        return index;
    }

    InstanceSet instanceSet() {
        return instances;
    }

    List<CheckServiceNode> instances() {
        return instances.instances();
    }

    /** Returns the instances that the previous state of the stream lacked, or had in another version. */
    List<CheckServiceNode> updated() {
        return updated;
    }

    /** Returns whether this state is newer than a reader's index. Always true for index 0. */
    boolean isAfter(@Unsigned long readerIndex) {
        return readerIndex == 0 || Long.compareUnsigned(index, readerIndex) > 0;
    }

    boolean isSameAs(KnownInstances other) {
        return index == other.index && instances.equals(other.instances);
    }

    /** Returns the instances that match the filters of a request. */
    RpcResponse<IndexedCheckServiceNodes> response(Matching matching, ServiceSpecificRequest request) {
        RpcResponse<IndexedCheckServiceNodes> cached = responses.get(matching);
        if (cached != null) {
            return cached;
        }
        long bytes = ENTRY_OVERHEAD
                + HeapSize.of(request)
                + FilterSize.of(request.options().filter())
                + (long) Integer.BYTES * instances().size();
        return responses.size() < MAX_SHARED && charge(bytes)
                ? responses.computeIfAbsent(matching, key -> create(key, new ViewEncodings(this::chargeEncoding)))
                : create(matching, Encodings.NONE);
    }

    private RpcResponse<IndexedCheckServiceNodes> create(Matching matching, Encodings encodings) {
        QueryMeta meta = new QueryMeta(index, Duration.ZERO, false, "", false, QueryMeta.STREAMING, false);
        return new RpcResponse<>(HealthServiceNodes.response(matching.apply(instances), meta), encodings);
    }

    /** A large encoding can be rebuilt, so it leaves half of the budget for instances. */
    private boolean chargeEncoding(long bytes) {
        return (bytes <= SMALL_ENCODING || memory.reserved() + bytes <= memory.limit() / 2) && charge(bytes);
    }

    private synchronized boolean charge(long bytes) {
        if (released || !memory.tryReserve(bytes)) {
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
}
