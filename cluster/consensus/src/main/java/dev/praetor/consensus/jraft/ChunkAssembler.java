package dev.praetor.consensus.jraft;

import dev.praetor.model.wire.MsgpackException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles chunked commands. A command's chunks are in the log in order, in one term, and not interleaved with
 * another command's chunks. A chunk that does not continue the sequence belongs to a command that was never fully
 * appended. The state depends only on the log, so it is the same on every member. Confined to the apply thread.
 */
final class ChunkAssembler {

    private PartialCommand partial = PartialCommand.NONE;

    /** Returns the incomplete command, to be saved in a snapshot. */
    PartialCommand partial() {
        return partial;
    }

    /** Restores the incomplete command from a snapshot. */
    void restore(PartialCommand saved) {
        partial = saved;
    }

    /** Called with the term of each entry. Discards chunks from older terms, which can never be completed. */
    void observeTerm(long term) {
        if (partial.term() != term) {
            partial = PartialCommand.NONE;
        }
    }

    /**
     * Adds the next chunk.
     *
     * @return the whole entry if this was the last chunk, otherwise null
     * @throws MsgpackException if the chunk is corrupt
     */
    byte @Nullable [] add(long term, ByteBuffer entry) {
        ByteBuffer in = entry.duplicate();
        if (in.remaining() < Chunks.HEADER) {
            throw new MsgpackException("truncated log entry chunk");
        }
        in.get();
        long command = in.getLong();
        int number = in.getInt();
        int count = in.getInt();
        if (number < 0 || number >= count) {
            throw new MsgpackException("invalid log entry chunk " + number + " of " + count);
        }
        byte[] bytes = new byte[in.remaining()];
        in.get(bytes);
        if (number == 0) {
            partial = new PartialCommand(term, command, count, List.of());
        }
        boolean continues = partial.term() == term
                && partial.command() == command
                && partial.count() == count
                && partial.chunks().size() == number;
        if (!continues) {
            partial = PartialCommand.NONE;
            return null;
        }
        partial = partial.with(bytes);
        if (!partial.isComplete()) {
            return null;
        }
        byte[] assembled = partial.assemble();
        partial = PartialCommand.NONE;
        return assembled;
    }
}
