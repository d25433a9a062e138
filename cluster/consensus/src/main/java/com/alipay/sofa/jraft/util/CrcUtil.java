package com.alipay.sofa.jraft.util;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Replaces JRaft's class of the same name with a faster implementation of the same checksum, CRC-64/ECMA-182. It reads
 * eight bytes per step instead of one. In a cluster of three, every log entry is checksummed five times.
 */
public final class CrcUtil {

    private static final long POLYNOMIAL = 0x42F0E1EBA9EA3693L;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** Element {@code 256 * n + b} is the checksum of byte {@code b} followed by {@code n} zeros. */
    private static final long[] TABLE = table();

    private CrcUtil() {}

    private static long[] table() {
        long[] table = new long[256 * Long.BYTES];
        for (int index = 0; index < table.length; index++) {
            long crc = index < 256 ? (long) index << 56 : table[index - 256];
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc << 1) ^ (crc < 0 ? POLYNOMIAL : 0);
            }
            table[index] = crc;
        }
        return table;
    }

    public static long crc64(byte @Nullable [] array) {
        return array == null ? 0 : crc64(array, 0, array.length);
    }

    public static long crc64(byte[] array, int offset, int length) {
        long crc = 0;
        int position = offset;
        int end = offset + length;
        for (; end - position >= Long.BYTES; position += Long.BYTES) {
            long word = crc ^ (long) LONGS.get(array, position);
            crc = TABLE[(int) word & 0xff]
                    ^ TABLE[256 + ((int) (word >>> 8) & 0xff)]
                    ^ TABLE[512 + ((int) (word >>> 16) & 0xff)]
                    ^ TABLE[768 + ((int) (word >>> 24) & 0xff)]
                    ^ TABLE[1024 + ((int) (word >>> 32) & 0xff)]
                    ^ TABLE[1280 + ((int) (word >>> 40) & 0xff)]
                    ^ TABLE[1536 + ((int) (word >>> 48) & 0xff)]
                    ^ TABLE[1792 + (int) (word >>> 56)];
        }
        for (; position < end; position++) {
            crc = (crc << 8) ^ TABLE[((int) (crc >>> 56) ^ array[position]) & 0xff];
        }
        return crc;
    }

    /** Returns the checksum of the remaining bytes, without consuming them. */
    public static long crc64(ByteBuffer buffer) {
        if (buffer.hasArray()) {
            return crc64(buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining());
        }
        byte[] copy = new byte[buffer.remaining()];
        buffer.get(buffer.position(), copy);
        return crc64(copy);
    }
}
