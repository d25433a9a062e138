package dev.praetor.consensus.jraft;

import java.util.ArrayList;
import java.util.List;

/**
 * The chunks received so far of an incomplete command. Immutable.
 *
 * @param term the term of the chunks; the rest are appended in the same term or never
 * @param command the command number
 * @param count the total number of chunks
 * @param chunks the chunks received, in order
 */
record PartialCommand(long term, long command, int count, List<byte[]> chunks) {

    /** No command is incomplete. */
    static final PartialCommand NONE = new PartialCommand(0, 0, 0, List.of());

    PartialCommand {
        chunks = List.copyOf(chunks);
    }

    PartialCommand with(byte[] chunk) {
        List<byte[]> extended = new ArrayList<>(chunks);
        extended.add(chunk);
        return new PartialCommand(term, command, count, extended);
    }

    boolean isComplete() {
        return chunks.size() == count;
    }

    byte[] assemble() {
        int length = 0;
        for (byte[] chunk : chunks) {
            length = Math.addExact(length, chunk.length);
        }
        byte[] entry = new byte[length];
        int position = 0;
        for (byte[] chunk : chunks) {
            System.arraycopy(chunk, 0, entry, position, chunk.length);
            position += chunk.length;
        }
        return entry;
    }
}
