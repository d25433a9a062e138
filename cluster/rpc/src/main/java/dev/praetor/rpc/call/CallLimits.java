package dev.praetor.rpc.call;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;

/**
 * Limits on inbound calls.
 *
 * @param maxRequestBytes the maximum size of a request in bytes, including its header
 * @param incoming the budget for all partially received requests
 * @param outgoing the budget for all responses that callers have not read yet; a response that exceeds it is replaced
 *     by an error
 */
public record CallLimits(int maxRequestBytes, HeapPool incoming, HeapPool outgoing) {

    /**
     * Allows 64 MiB per request. {@code limits.kv_max_value_size} and {@code limits.txn_max_req_len} keep values and
     * transactions far below that.
     */
    public static CallLimits ofProcess() {
        return new CallLimits(64 << 20, HeapPool.of(HeapShare.RPC_INPUT), HeapPool.of(HeapShare.RPC_OUTPUT));
    }
}
