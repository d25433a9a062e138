package dev.praetor.consensus.jraft;

import java.util.ArrayList;
import java.util.List;

/**
 * The chunks received so far of an incomplete command. Immutable.
 *
 * @param term the term of the chunks; the rest are appended in the same term or never
 * @param command the command number
 * @param count the total number of chunks
 * @param pieces the chunks received, in order
 */
record PartialCommand(long term, long command, int count, List<byte[]> pieces) {

    /** No command is incomplete. */
    static final PartialCommand NONE = new PartialCommand(0, 0, 0, List.of());

    PartialCommand {
        pieces = List.copyOf(pieces);
    }

    PartialCommand with(byte[] piece) {
        List<byte[]> more = new ArrayList<>(pieces);
        more.add(piece);
        return new PartialCommand(term, command, count, more);
    }

    boolean isComplete() {
        return pieces.size() == count;
    }

    byte[] whole() {
        int length = 0;
        for (byte[] piece : pieces) {
            length = Math.addExact(length, piece.length);
        }
        byte[] whole = new byte[length];
        int position = 0;
        for (byte[] piece : pieces) {
            System.arraycopy(piece, 0, whole, position, piece.length);
            position += piece.length;
        }
        return whole;
    }
}
