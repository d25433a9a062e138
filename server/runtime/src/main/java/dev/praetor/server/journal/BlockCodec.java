package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.HistoryRecordCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/** Encodes a block of consecutive records, each after its length. A record's number is its place in the block. */
final class BlockCodec {

    private BlockCodec() {}

    static byte[] encode(List<HistoryRecord> records) {
        List<byte[]> encodings = new ArrayList<>(records.size());
        int length = 0;
        for (HistoryRecord record : records) {
            byte[] encoded = HistoryRecordCodec.encode(record);
            encodings.add(encoded);
            length += Integer.BYTES + encoded.length;
        }
        ByteBuffer block = ByteBuffer.allocate(length);
        for (byte[] encoded : encodings) {
            block.putInt(encoded.length).put(encoded);
        }
        return block.array();
    }

    /** Decodes the records with the selected numbers, into a list that the caller owns. */
    static List<HistoryRecord> decode(byte[] block, IntPredicate selected) {
        List<HistoryRecord> records = new ArrayList<>();
        ByteBuffer lengths = ByteBuffer.wrap(block);
        int end = 0;
        for (int number = 0; end < block.length; number++) {
            int start = end + Integer.BYTES;
            end = start + lengths.getInt(end);
            if (selected.test(number)) {
                records.add(HistoryRecordCodec.decode(Arrays.copyOfRange(block, start, end)));
            }
        }
        return records;
    }
}
