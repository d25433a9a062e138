package dev.praetor.agent.dns.message;

import java.util.Arrays;

/**
 * Writes DNS messages to a growing buffer. Names are compressed against earlier names with the same case (RFC 1035
 * section 4.1.4). SRV targets are written in full, but later names may point to them. Not thread-safe; call
 * {@link #reset} to reuse it.
 */
public final class MessageWriter {

    /** Compression pointers can only refer to offsets below this value. */
    public static final int MAX_POINTER_OFFSET = 0x4000;

    private static final int POINTER = 0xC000;

    private final boolean compress;
    private byte[] bytes = new byte[512];
    private int end;
    private int[] suffixes = new int[64];
    private int suffixCount;
    private int[] pointers = new int[32];
    private int pointerCount;

    /**
     * @param compress whether names are compressed at all
     */
    public MessageWriter(boolean compress) {
        this.compress = compress;
    }

    /** Discards the current message. */
    public void reset() {
        end = 0;
        suffixCount = 0;
        pointerCount = 0;
        Arrays.fill(suffixes, 0);
    }

    /** Returns the number of bytes written. */
    public int length() {
        return end;
    }

    /** Returns a copy of the bytes written so far. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, end);
    }

    /** Returns the offsets of the compression pointers, in order. */
    public int[] pointers() {
        return Arrays.copyOf(pointers, pointerCount);
    }

    public void writeShort(int value) {
        ensureCapacity(2);
        bytes[end++] = (byte) (value >> 8);
        bytes[end++] = (byte) value;
    }

    private void writeInt(int value) {
        writeShort(value >>> 16);
        writeShort(value & 0xFFFF);
    }

    /** Writes raw bytes. */
    public void writeBytes(byte[] data) {
        ensureCapacity(data.length);
        System.arraycopy(data, 0, bytes, end, data.length);
        end += data.length;
    }

    private void ensureCapacity(int count) {
        if (end + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, end + count));
        }
    }

    public void question(DnsQuestion question) {
        name(question.name(), true);
        writeShort(question.type());
        writeShort(question.recordClass());
    }

    /** Writes a record, leaving an SOA serial number zero. */
    public void record(ResourceRecord record) {
        name(record.owner(), true);
        writeShort(record.type());
        writeShort(RecordTypes.CLASS_IN);
        writeInt(record.ttl());
        int lengthAt = end;
        writeShort(0);
        data(record.data());
        int length = end - lengthAt - 2;
        bytes[lengthAt] = (byte) (length >> 8);
        bytes[lengthAt + 1] = (byte) length;
    }

    private void data(Data data) {
        switch (data) {
            case Data.Address address -> writeBytes(address.bytes());
            case Data.Service service -> {
                writeShort(service.priority());
                writeShort(service.weight());
                writeShort(service.port());
                name(service.target(), false);
            }
            case Data.Pointer pointer -> name(pointer.name(), true);
            case Data.Authority authority -> {
                name(authority.server(), true);
                name(authority.mailbox(), true);
                writeInt(0);
                writeInt(authority.refresh());
                writeInt(authority.retry());
                writeInt(authority.expire());
                writeInt(authority.minimum());
            }
            case Data.Opaque opaque -> writeBytes(opaque.bytes());
        }
    }

    private void name(DnsName name, boolean allowPointer) {
        int start = end;
        ensureCapacity(name.length());
        name.copyTo(bytes, start);
        int offset = 0;
        while (name.byteAt(offset) != 0) {
            int known = compress ? findOrAddSuffix(name, offset, start + offset) : 0;
            if (known > 0 && allowPointer) {
                end = start + offset;
                recordPointer();
                writeShort(POINTER | known);
                return;
            }
            offset += 1 + name.byteAt(offset);
        }
        end = start + name.length();
    }

    private void recordPointer() {
        if (pointerCount == pointers.length) {
            pointers = Arrays.copyOf(pointers, pointerCount * 2);
        }
        pointers[pointerCount++] = end;
    }

    /**
     * Returns the offset of an earlier copy of the name's suffix. If there is none, records this position and returns
     * 0.
     */
    private int findOrAddSuffix(DnsName name, int from, int position) {
        if (suffixCount * 2 >= suffixes.length) {
            grow();
        }
        int slot = hash(bytes, position) & (suffixes.length - 1);
        while (suffixes[slot] != 0) {
            if (matchesAt(suffixes[slot], name, from)) {
                return suffixes[slot];
            }
            slot = slot + 1 & suffixes.length - 1;
        }
        if (position < MAX_POINTER_OFFSET) {
            suffixes[slot] = position;
            suffixCount++;
        }
        return 0;
    }

    private boolean matchesAt(int position, DnsName name, int from) {
        int offset = position;
        for (int i = from; i < name.length(); i++) {
            while ((bytes[offset] & 0xC0) == 0xC0 && isLabelStart(name, from, i)) {
                offset = (bytes[offset] & 0x3F) << 8 | bytes[offset + 1] & 0xFF;
            }
            if ((bytes[offset++] & 0xFF) != name.byteAt(i)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isLabelStart(DnsName name, int from, int index) {
        int offset = from;
        while (offset < index) {
            offset += 1 + name.byteAt(offset);
        }
        return offset == index;
    }

    /** Hashes the name at a position, following pointers. */
    private static int hash(byte[] bytes, int position) {
        int hash = 17;
        int offset = position;
        while (bytes[offset] != 0) {
            if ((bytes[offset] & 0xC0) == 0xC0) {
                offset = (bytes[offset] & 0x3F) << 8 | bytes[offset + 1] & 0xFF;
            } else {
                int labelEnd = offset + 1 + bytes[offset];
                while (offset < labelEnd) {
                    hash = hash * 31 + bytes[offset++];
                }
            }
        }
        hash *= 0x9E3779B9;
        return hash ^ hash >>> 15;
    }

    private void grow() {
        int[] old = suffixes;
        suffixes = new int[old.length * 2];
        for (int position : old) {
            if (position != 0) {
                int slot = hash(bytes, position) & (suffixes.length - 1);
                while (suffixes[slot] != 0) {
                    slot = slot + 1 & suffixes.length - 1;
                }
                suffixes[slot] = position;
            }
        }
    }
}
