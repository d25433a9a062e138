package dev.praetor.gossip.codec;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import java.util.Arrays;

/**
 * Finds the end of a stream message as its bytes arrive, because only encrypted streams have a length prefix
 * (wire-gossip.md section 5). Examines each byte about once. Use one instance per stream. Not thread-safe.
 */
public final class StreamExtent {

    /** The part of the message that is expected next. */
    private enum Part {
        TYPE,
        FRAME,
        VALUE,
        HEADER,
        NODES,
        BYTES,
        END
    }

    private Part part = Part.TYPE;
    private int type;
    private long offset;
    private long values;
    private long size;

    /**
     * Scans the bytes received so far, given from the start of the stream.
     *
     * @return whether the message is complete
     * @throws CodecException if the message is invalid or would exceed the size limit
     */
    public boolean isComplete(byte[] bytes, int length) throws CodecException {
        while (part != Part.END) {
            if (!skipPart(bytes, length)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the length of the message. Valid only once it is complete. */
    public int length() {
        return (int) offset;
    }

    /** Skips one part. Returns false if the part has not fully arrived. */
    private boolean skipPart(byte[] bytes, int length) throws CodecException {
        return switch (part) {
            case TYPE -> type(bytes, length);
            case FRAME -> frame(bytes, length);
            case VALUE -> values(bytes, length, Part.END);
            case HEADER -> header(bytes, length);
            case NODES -> values(bytes, length, Part.BYTES);
            case BYTES -> skipBytes(size, length);
            case END -> true;
        };
    }

    private boolean type(byte[] bytes, int length) throws CodecException {
        if (length < 1) {
            return false;
        }
        type = bytes[0] & 0xff;
        if (type == MessageType.LABEL) {
            return label(bytes, length);
        }
        offset = 1;
        values = 1;
        part = switch (type) {
            case MessageType.ENCRYPT -> Part.FRAME;
            case MessageType.COMPRESS, MessageType.PING, MessageType.ACK, MessageType.ERROR -> Part.VALUE;
            case MessageType.PUSH_PULL, MessageType.USER -> Part.HEADER;
            default -> Part.END;
        };
        return true;
    }

    /** Rejects any label, because Consul's pools do not use labels. */
    private static boolean label(byte[] bytes, int length) throws CodecException {
        if (length < 2) {
            return false;
        }
        int size = bytes[1] & 0xff;
        if (size == 0) {
            throw labelError("label header cannot be empty when present");
        }
        if (length < 2 + size) {
            return false;
        }
        String label = GoQuote.quote(Arrays.copyOfRange(bytes, 2, 2 + size));
        String rejection = "discarding stream with unacceptable label " + label + ":";
        throw new CodecException(rejection, rejection);
    }

    static CodecException labelError(String reason) {
        return new CodecException(reason, "failed to receive and remove the stream label header: " + reason);
    }

    private boolean frame(byte[] bytes, int length) throws CodecException {
        if (length < StreamWriter.FRAME_HEADER) {
            return false;
        }
        long declaredSize = readBigEndian(bytes, 1, 4);
        checkLimit(declaredSize);
        offset = StreamWriter.FRAME_HEADER;
        size = declaredSize;
        part = Part.BYTES;
        return true;
    }

    private boolean header(byte[] bytes, int length) throws CodecException {
        if (!values(bytes, length, Part.HEADER)) {
            return false;
        }
        try {
            MsgpackReader in = MsgpackReader.bounded(bytes, 1, (int) offset);
            if (type == MessageType.USER) {
                size = in.value(UserHeaderCodec.INSTANCE, new UserHeader(0)).userMsgLen();
                values = 0;
            } else {
                PushPullHeader header = in.value(PushPullHeaderCodec.INSTANCE, new PushPullHeader(0, 0, false));
                size = header.userStateLen();
                values = header.nodes();
            }
        } catch (MsgpackException reportedByDecoder) {
            size = -1;
        }
        if (size < 0 || values < 0) {
            part = Part.END;
            return true;
        }
        checkLimit(offset + size + values);
        part = values > 0 ? Part.NODES : Part.BYTES;
        return true;
    }

    private boolean skipBytes(long count, int length) throws CodecException {
        checkLimit(offset + count);
        if (length - offset < count) {
            return false;
        }
        offset += count;
        part = Part.END;
        return true;
    }

    /** Skips the remaining msgpack values, one header at a time. */
    private boolean values(byte[] bytes, int length, Part next) throws CodecException {
        while (values > 0) {
            if (offset >= length) {
                return false;
            }
            int start = (int) offset;
            int first = bytes[start] & 0xff;
            int sizeBytes = sizeBytes(first);
            if (length - start < 1 + sizeBytes) {
                return false;
            }
            long count = sizeBytes == 0 ? embeddedCount(first) : readBigEndian(bytes, start + 1, sizeBytes);
            long valueSize = 1L + sizeBytes + (isContainer(first) ? 0 : payload(first, count));
            checkLimit(offset + valueSize);
            if (length - start < valueSize) {
                return false;
            }
            offset += valueSize;
            values += children(first, count) - 1;
        }
        part = next;
        return true;
    }

    /** Returns the number of length bytes that follow the first byte. */
    private static int sizeBytes(int first) {
        return switch (first) {
            case 0xc4, 0xc7, 0xd9 -> 1;
            case 0xc5, 0xc8, 0xda, 0xdc, 0xde -> 2;
            case 0xc6, 0xc9, 0xdb, 0xdd, 0xdf -> 4;
            default -> 0;
        };
    }

    /** Returns the count embedded in the first byte. */
    private static int embeddedCount(int first) {
        return (first & 0xe0) == 0xa0 ? first & 31 : first & 15;
    }

    private static boolean isMap(int first) {
        return (first & 0xf0) == 0x80 || first == 0xde || first == 0xdf;
    }

    private static boolean isContainer(int first) {
        return isMap(first) || (first & 0xf0) == 0x90 || first == 0xdc || first == 0xdd;
    }

    private static long children(int first, long count) {
        if (isMap(first)) {
            return 2 * count;
        }
        return isContainer(first) ? count : 0;
    }

    /** Returns the number of bytes after the header of a non-container value. */
    private static long payload(int first, long count) {
        if ((first & 0xe0) == 0xa0) {
            return count;
        }
        return switch (first) {
            case 0xc4, 0xc5, 0xc6, 0xd9, 0xda, 0xdb -> count;
            case 0xc7, 0xc8, 0xc9 -> count + 1;
            case 0xcc, 0xd0 -> 1;
            case 0xcd, 0xd1, 0xd4 -> 2;
            case 0xd5 -> 3;
            case 0xca, 0xce, 0xd2 -> 4;
            case 0xd6 -> 5;
            case 0xcb, 0xcf, 0xd3 -> 8;
            case 0xd7 -> 9;
            case 0xd8 -> 17;
            default -> 0;
        };
    }

    private static long readBigEndian(byte[] bytes, int from, int count) {
        long value = 0;
        for (int index = from; index < from + count; index++) {
            value = value << 8 | bytes[index] & 0xff;
        }
        return value;
    }

    private static void checkLimit(long declaredSize) throws CodecException {
        if (declaredSize > StreamReader.MAX_BYTES) {
            throw new CodecException("Remote node state is larger than limit (" + declaredSize + ")");
        }
    }
}
