package dev.praetor.model.wire;

import dev.praetor.base.Bytes;
import java.util.Arrays;

/** Recognizes the msgpack of Go's zero values without knowing their types. Pure. */
final class EmptyValues {

    /** Go's zero time, up to the zone offset that ends it. */
    private static final byte[] ZERO_TIME =
            Arrays.copyOf(GoTime.encode(GoTime.ZERO).array(), 13);

    private static final int TIME_LENGTH = 15;

    private EmptyValues() {}

    /**
     * Returns whether a well-formed value is nil, false, zero, the zero time, an empty string, list or map, or a struct
     * of such values. A struct looks like a map, so any map whose keys start with a capital letter counts as one.
     */
    static boolean isEmpty(byte[] input, int from, int to) {
        MsgpackReader in = new MsgpackReader(input, from, to);
        if (!isMap(input[from])) {
            return isEmptyLeaf(input, in);
        }
        // Only maps are entered, so the rest of the input alternates between keys and values at any depth.
        in.skipOne();
        while (in.hasRemaining()) {
            if (!isString(input[in.position()]) || !isFieldName(in.rawString())) {
                return false;
            }
            if (isMap(input[in.position()])) {
                in.skipOne();
            } else if (!isEmptyLeaf(input, in)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isEmptyLeaf(byte[] input, MsgpackReader in) {
        int start = in.position();
        if (isString(input[start])) {
            byte[] text = in.rawString().array();
            return text.length == 0
                    || (text.length == TIME_LENGTH
                            && Arrays.equals(text, 0, ZERO_TIME.length, ZERO_TIME, 0, ZERO_TIME.length));
        }
        int type = input[start] & 0xff;
        if (in.skipOne() > 0) {
            return false;
        }
        if (type == 0xc3 || (type > 0 && type < 0x80) || type >= 0xe0) {
            return false;
        }
        // Any other scalar has its value, or the length of its bytes, after the type.
        for (int at = start + 1; at < in.position(); at++) {
            if (input[at] != 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isFieldName(Bytes key) {
        byte[] name = key.array();
        return name.length > 0 && name[0] >= 'A' && name[0] <= 'Z';
    }

    private static boolean isMap(byte type) {
        return MsgpackReader.isMap(type & 0xff);
    }

    private static boolean isString(byte first) {
        int type = first & 0xff;
        return (type & 0xe0) == 0xa0 || (type >= 0xd9 && type <= 0xdb);
    }
}
