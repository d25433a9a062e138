package dev.praetor.model.wire;

import dev.praetor.base.memory.Budget;
import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * Bounds the memory that decoding one message may allocate. Limiting the message length is not enough: one byte of
 * msgpack can stand for a struct with dozens of fields.
 *
 * <p>Readers charge an estimate before they allocate. The estimate also covers the copies that handling a request
 * makes, such as encoding it again with all field names or quoting it in an error. Log entries and snapshots are
 * decoded without a budget, because applying them must not depend on the heap size of a server. Not thread-safe.
 */
public final class DecodeBudget {

    /** The limit for one request, in bytes. */
    public static final long REQUEST_LIMIT = HeapShare.DECODED_REQUEST.bytes();

    /** A list or map without its elements. */
    static final int CONTAINER = 192;

    /** An element of a list or an entry of a map, without its strings. */
    static final int ELEMENT = 64;

    /** A null element. It stands for a zero value, which may be a large struct when it is encoded again. */
    static final int NULL_ELEMENT = 1024;

    private static final int STRING = 48;
    private static final int STRING_BYTE = 4;
    private static final int STRUCT = 64;
    private static final int FIELD = 48;

    private final Budget budget;
    private final int maxDepth;
    private final long step;
    private final LongConsumer reserve;

    private long reserved;

    private DecodeBudget(Budget budget, int maxDepth, long step, LongConsumer reserve) {
        this.maxDepth = maxDepth;
        this.budget = budget;
        this.step = step;
        this.reserve = reserve;
    }

    /** A budget with a fixed limit in bytes. */
    public static DecodeBudget of(long limit) {
        return new DecodeBudget(requestBudget(limit), MsgpackReader.MAX_DEPTH, Long.MAX_VALUE, _ -> {});
    }

    /** No limit, for data that the cluster has already accepted and for local files. */
    public static DecodeBudget unlimited() {
        return new DecodeBudget(Budget.unlimited(), MsgpackReader.MAX_DEPTH, Long.MAX_VALUE, _ -> {});
    }

    /** The budget for a request. It also fails when the heap is nearly full. */
    public static DecodeBudget forRequest() {
        return forRequest(_ -> {});
    }

    /**
     * The budget for a request that also draws on memory shared with other requests.
     *
     * @param reserve takes more bytes from the shared memory, or throws {@link MemoryLimitException}; not called for
     *     small requests
     */
    public static DecodeBudget forRequest(LongConsumer reserve) {
        return new DecodeBudget(requestBudget(REQUEST_LIMIT), MsgpackReader.MAX_REQUEST_DEPTH, 64 * 1024, bytes -> {
            reserve.accept(bytes);
            Headroom.PROCESS.require(bytes, "the request");
        });
    }

    /**
     * The budget for a server's response. Its size depends on the stored data, so only a nearly full heap rejects it.
     */
    public static DecodeBudget forResponse() {
        // Responses are not copied as requests are, and most of their fields are shared zero values.
        int overestimate = STRING_BYTE;
        return new DecodeBudget(
                Budget.unlimited(),
                MsgpackReader.MAX_DEPTH,
                (long) overestimate * Headroom.LARGE,
                bytes -> Headroom.PROCESS.require(bytes / overestimate, "the response"));
    }

    /**
     * The budget for a protocol that treats an oversized message like a malformed one. It also fails when the heap is
     * nearly full.
     *
     * @param limit in bytes; a share of the heap
     * @param malformed creates the protocol's exception from a message
     */
    public static DecodeBudget forMessage(long limit, Function<String, RuntimeException> malformed) {
        Budget budget = new Budget(
                limit,
                () -> malformed.apply("decoding the message needs more than the limit of " + limit
                        + " bytes of memory; " + HeapShare.REMEDY));
        return new DecodeBudget(budget, MsgpackReader.MAX_DEPTH, 4L * Headroom.LARGE, bytes -> {
            try {
                Headroom.PROCESS.require(bytes, "the message");
            } catch (MemoryLimitException full) {
                throw malformed.apply(String.valueOf(full.getMessage()));
            }
        });
    }

    private static Budget requestBudget(long limit) {
        return new Budget(
                limit,
                () -> MemoryLimitException.tooLarge("Request too large: decoding it needs more than the limit of "
                        + limit + " bytes of memory. Send fewer or shorter values; " + HeapShare.REMEDY));
    }

    /** The estimate so far, in bytes. */
    public long spent() {
        return budget.spent();
    }

    /** How deep msgpack values may nest. */
    int maxDepth() {
        return maxDepth;
    }

    void chargeStruct(int fields) {
        charge(STRUCT + (long) FIELD * fields);
    }

    void chargeString(int length) {
        charge(STRING + (long) STRING_BYTE * length);
    }

    void chargeBytes(int length) {
        charge(STRING + (long) length);
    }

    /** Charges an allocation before it is made. */
    public void charge(long bytes) {
        budget.charge(bytes);
        long spent = budget.spent();
        if (spent - reserved >= step) {
            reserve.accept(spent - reserved);
            reserved = spent;
        }
    }
}
