package dev.praetor.model.mesh;

import dev.praetor.base.Bytes;
import java.nio.ByteBuffer;

/** Converts offsets into 240.0.0.0/4, which Consul stores as IPv4-mapped addresses. Pure. */
public final class VirtualIpOffsets {

    /** The offset of 255.255.255.253, the last virtual IP. */
    public static final int MAX = 0x0fff_fffd;

    private static final int BASE = 0xf000_0000;
    private static final int LENGTH = 16;

    private VirtualIpOffsets() {}

    public static Bytes encode(int offset) {
        return Bytes.wrap(ByteBuffer.allocate(LENGTH)
                .putLong(0)
                .putInt(0xffff)
                .putInt(offset)
                .array());
    }

    /** Returns the offset in the last 28 bits. */
    public static int decode(Bytes stored) {
        int offset = 0;
        for (byte part : stored.array()) {
            offset = (offset << Byte.SIZE) | (part & 0xff);
        }
        return offset & ~BASE;
    }

    static String address(int offset) {
        int ip = BASE | offset;
        return (ip >>> 24) + "." + ((ip >>> 16) & 0xff) + "." + ((ip >>> 8) & 0xff) + "." + (ip & 0xff);
    }
}
