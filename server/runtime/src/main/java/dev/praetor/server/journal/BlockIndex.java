package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The two indexes of a block, which let a lookup skip records without reading them. Both list the {@link Term}s of the
 * block's records, each with the record's number.
 *
 * @param hashes for exact lookups: the block's generation, then one int per term, whose low bits are the number and
 *     whose high bits are a hash of the term
 * @param names for prefix lookups: per term, the number as a short, then the term
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record BlockIndex(byte[] hashes, byte[] names) {

    /** The most records in a block. A power of two. */
    static final int MAX_RECORDS = 512;

    private static final int NUMBER_MASK = MAX_RECORDS - 1;

    /** Indexes a block. The generation counts the manifests that were saved before it. */
    static BlockIndex of(List<HistoryRecord> records, long generation) {
        List<List<Term>> termsByRecord = new ArrayList<>(records.size());
        int count = 0;
        int nameBytes = 0;
        for (HistoryRecord record : records) {
            List<Term> terms = Term.of(record);
            termsByRecord.add(terms);
            for (Term term : terms) {
                count++;
                nameBytes += Short.BYTES + term.key().length();
            }
        }
        ByteBuffer hashes =
                ByteBuffer.allocate(Long.BYTES + count * Integer.BYTES).putLong(generation);
        ByteBuffer names = ByteBuffer.allocate(nameBytes);
        for (int number = 0; number < records.size(); number++) {
            for (Term term : termsByRecord.get(number)) {
                hashes.putInt(hash(term) | number);
                names.putShort((short) number).put(term.key().array());
            }
        }
        return new BlockIndex(hashes.array(), names.array());
    }

    static long generation(byte[] hashes) {
        return ByteBuffer.wrap(hashes).getLong();
    }

    /** The high bits of FNV-1a. Journals store them, so the function must not change. */
    private static int hash(Term term) {
        int hash = 0x811c9dc5;
        for (byte next : term.key().array()) {
            hash = (hash ^ (next & 0xff)) * 0x01000193;
        }
        return hash & ~NUMBER_MASK;
    }

    /** Finds the records that may have one of several terms. Immutable. */
    static final class Lookup {

        private final List<Term> terms;
        private final boolean exact;
        private final int[] sortedHashes;

        Lookup(List<Term> terms) {
            this.terms = terms;
            exact = terms.stream().allMatch(Term::exact);
            sortedHashes = terms.stream().mapToInt(BlockIndex::hash).sorted().toArray();
        }

        /** Whether {@link #find} takes a block's hashes instead of its names. */
        boolean usesHashes() {
            return exact;
        }

        /** Returns the numbers of the records. */
        BitSet find(byte[] index) {
            return exact ? findHashes(index) : findNames(index);
        }

        private BitSet findHashes(byte[] hashes) {
            BitSet numbers = new BitSet();
            int[] entries = new int[(hashes.length - Long.BYTES) / Integer.BYTES];
            ByteBuffer.wrap(hashes).position(Long.BYTES).asIntBuffer().get(entries);
            int lowest = sortedHashes[0];
            int highest = sortedHashes[sortedHashes.length - 1];
            for (int entry : entries) {
                int hash = entry & ~NUMBER_MASK;
                // One unsigned comparison, which the processor predicts well, rejects nearly all for a single term.
                if (Integer.compareUnsigned(hash - lowest, highest - lowest) <= 0
                        && Arrays.binarySearch(sortedHashes, hash) >= 0) {
                    numbers.set(entry & NUMBER_MASK);
                }
            }
            return numbers;
        }

        private BitSet findNames(byte[] names) {
            BitSet numbers = new BitSet();
            ByteBuffer entries = ByteBuffer.wrap(names);
            int end = 0;
            while (end < names.length) {
                int number = entries.getShort(end);
                int start = end + Short.BYTES;
                end = Term.end(names, start);
                for (Term term : terms) {
                    byte[] wanted = term.key().array();
                    if (Arrays.equals(names, start, Math.min(end, start + wanted.length), wanted, 0, wanted.length)) {
                        numbers.set(number);
                    }
                }
            }
            return numbers;
        }
    }
}
