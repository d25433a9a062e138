package dev.praetor.model.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The msgpack keys of one Go struct, sorted bytewise. Immutable. */
public final class MsgpackFields {

    private final byte[][] names;
    private final int[] declared;

    /**
     * @param names the keys, sorted bytewise
     * @param declared the sorted index of each field, in declaration order
     */
    public MsgpackFields(List<String> names, List<Integer> declared) {
        this.names = new byte[names.size()][];
        for (int index = 0; index < this.names.length; index++) {
            this.names[index] = names.get(index).getBytes(StandardCharsets.US_ASCII);
        }
        this.declared = new int[declared.size()];
        for (int position = 0; position < this.declared.length; position++) {
            this.declared[position] = declared.get(position);
        }
    }

    int count() {
        return names.length;
    }

    String name(int index) {
        return new String(names[index], StandardCharsets.US_ASCII);
    }

    /** Maps a declaration index to a sorted index. */
    int declared(int position) {
        return declared[position];
    }

    /** Returns the index of a key, or -1. Keys usually arrive sorted, so the expected index is tried first. */
    int find(byte[] input, int from, int to, int expected) {
        if (expected < names.length && Arrays.equals(names[expected], 0, names[expected].length, input, from, to)) {
            return expected;
        }
        int low = 0;
        int high = names.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Arrays.compareUnsigned(names[middle], 0, names[middle].length, input, from, to);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -1;
    }
}
