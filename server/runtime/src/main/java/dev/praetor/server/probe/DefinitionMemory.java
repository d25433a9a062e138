package dev.praetor.server.probe;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.state.catalog.CheckKey;
import dev.praetor.state.table.HeapSize;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the encoded definitions of the external nodes' checks. The quota counts only their catalog rows, but the leader
 * and the probing server, which may be the same, each keep a copy. Owned by the leader's executor.
 */
final class DefinitionMemory {

    private static final int COPIES = 2;

    private final HeapPool memory;
    private final Map<CheckKey, Long> sizes = new HashMap<>();

    DefinitionMemory(long limit) {
        memory = HeapPool.of(HeapShare.EXTERNAL_CHECKS, limit);
    }

    /** Counts a check's definition in place of its previous one. Returns false, and counts neither, if it does not fit. */
    boolean tryPut(CheckKey key, String definition) {
        remove(key);
        long size = COPIES * HeapSize.of(definition);
        if (memory.reserved() + size > memory.limit()) {
            return false;
        }
        memory.add(size);
        sizes.put(key, size);
        return true;
    }

    void remove(CheckKey key) {
        Long size = sizes.remove(key);
        if (size != null) {
            memory.release(size);
        }
    }

    /** Tells the operator how to make room. */
    String remedy() {
        return "their definitions exceed the limit of " + memory.limit() + " bytes; " + HeapShare.REMEDY;
    }
}
