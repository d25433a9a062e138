package dev.praetor.rpc.call;

import dev.praetor.base.memory.HeapPool;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The received bytes of an incomplete message. Not thread-safe.
 *
 * <p>A fragment stays in its network buffer, and the budget is charged for that whole buffer. Network buffers are outside
 * the heap, where a container has little room. So once the budget holds {@link #MAX_RETAINED} bytes, further fragments are
 * moved to the heap.
 */
final class Fragments {

    private static final int MAX_RETAINED = 1 << 20;

    /** The smallest heap block, in bytes. Smaller fragments share a block, because each object has its own cost. */
    private static final int MIN_BLOCK = 1024;

    private final HeapPool budget;
    private List<ByteBuf> parts = List.of();
    private @Nullable ByteBuf lastRetained;
    private long charged;
    private int size;

    Fragments(HeapPool budget) {
        this.budget = budget;
    }

    int size() {
        return size;
    }

    /** Appends a range, which must not be modified afterward. Returns false if the budget has no room for it. */
    boolean add(ByteBuf bytes, int from, int length) {
        if (parts.isEmpty()) {
            parts = new ArrayList<>();
        }
        boolean added = length == 0 || retain(bytes, from, length) || copy(bytes, from, length);
        if (added) {
            size += length;
        }
        return added;
    }

    @SuppressWarnings("ReferenceEquality") // equals compares the contents
    private boolean retain(ByteBuf bytes, int from, int length) {
        ByteBuf whole = bytes.unwrap() == null ? bytes : bytes.unwrap();
        int cost = whole == lastRetained ? 0 : whole.capacity();
        // A buffer that grows could exceed its charge.
        if (length < MIN_BLOCK
                || size + length > charged + cost
                || budget.reserved() + cost > MAX_RETAINED
                || !budget.tryReserve(cost)) {
            return false;
        }
        charged += cost;
        lastRetained = whole;
        parts.add(bytes.retainedSlice(from, length));
        return true;
    }

    private boolean copy(ByteBuf bytes, int from, int length) {
        if (parts.isEmpty() || parts.getLast().writableBytes() < length) {
            int capacity = Math.max(MIN_BLOCK, length);
            if (!budget.tryReserve(capacity, (long) size + length)) {
                return false;
            }
            charged += capacity;
            parts.add(Unpooled.wrappedBuffer(new byte[capacity]).clear());
        }
        parts.getLast().writeBytes(bytes, from, length);
        return true;
    }

    /** Copies the bytes from an offset on to the start of an array, as many as fit. Returns their number. */
    int copyTo(int offset, byte[] target) {
        int skip = offset;
        int copied = 0;
        for (ByteBuf part : parts) {
            int length = Math.min(part.readableBytes() - skip, target.length - copied);
            if (length > 0) {
                part.getBytes(skip, target, copied, length);
                copied += length;
            }
            skip = Math.max(0, skip - part.readableBytes());
        }
        return copied;
    }

    /** Discards all bytes. */
    void release() {
        parts.forEach(ByteBuf::release);
        parts = List.of();
        lastRetained = null;
        budget.release(charged);
        charged = 0;
        size = 0;
    }
}
