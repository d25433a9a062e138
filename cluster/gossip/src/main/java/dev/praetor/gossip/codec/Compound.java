package dev.praetor.gossip.codec;

import java.util.ArrayList;
import java.util.List;

/** Packs several messages into one packet (wire-gossip.md 2.5). */
public final class Compound {

    /** The fixed overhead of a compound message, in bytes. */
    public static final int HEADER = 2;

    /** The overhead of each part, in bytes. */
    public static final int PER_PART = 2;

    private static final int MAX_PARTS = 255;
    private static final int MAX_PART_LENGTH = 0xffff;

    private Compound() {}

    /** Packs messages into as few compound messages as possible, with at most 255 parts each. */
    public static List<byte[]> pack(List<byte[]> messages) {
        List<byte[]> packed = new ArrayList<>();
        for (int from = 0; from < messages.size(); from += MAX_PARTS) {
            packed.add(packOne(messages.subList(from, Math.min(messages.size(), from + MAX_PARTS))));
        }
        return packed;
    }

    private static byte[] packOne(List<byte[]> messages) {
        int size = HEADER;
        for (byte[] message : messages) {
            if (message.length > MAX_PART_LENGTH) {
                throw new IllegalArgumentException("compound message part is too long: " + message.length + " bytes");
            }
            size += PER_PART + message.length;
        }
        byte[] packed = new byte[size];
        packed[0] = MessageType.COMPOUND;
        packed[1] = (byte) messages.size();
        int offset = HEADER;
        for (byte[] message : messages) {
            packed[offset++] = (byte) (message.length >>> 8);
            packed[offset++] = (byte) message.length;
        }
        for (byte[] message : messages) {
            System.arraycopy(message, 0, packed, offset, message.length);
            offset += message.length;
        }
        return packed;
    }
}
