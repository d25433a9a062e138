package dev.praetor.envoy.type;

import dev.praetor.base.protobuf.MessageReader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An immutable message in protobuf's wire format. As a value in a {@link Message}, it is copied, not encoded again. */
public final class Encoded {

    private final String type;
    private final byte[] bytes;

    Encoded(String type, byte[] bytes) {
        this.type = type;
        this.bytes = bytes;
    }

    /** Returns the full name of the message type. */
    public String type() {
        return type;
    }

    public int size() {
        return bytes.length;
    }

    /** Returns a read-only view of the bytes. */
    public ByteBuffer buffer() {
        return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
    }

    /**
     * Returns the canonical tree: snake-case names, no fields with default values, enums as names, integers as
     * {@code Long} ({@code BigInteger} above its range), floats as {@code Double}, and bytes in Base64.
     */
    public Message decode() {
        return Decoder.decode(TypeTable.message(type), MessageReader.unmetered(bytes));
    }

    byte[] bytes() {
        return bytes;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Encoded encoded && type.equals(encoded.type) && Arrays.equals(bytes, encoded.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return type + " (" + bytes.length + " bytes)";
    }
}
