package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes single messages: a type byte and one msgpack value (wire-gossip.md sections 1 and 3). */
public final class Messages {

    private static final long MAX_UINT32 = 0xffff_ffffL;
    private static final int MAX_UINT16 = 0xffff;

    private Messages() {}

    /**
     * Encodes a message for a packet.
     *
     * @throws IllegalArgumentException for a push/pull, which only streams carry
     */
    public static byte[] encode(Message message) {
        return switch (message) {
            case Ping ping -> encode(MessageType.PING, ping, PingCodec.INSTANCE);
            case IndirectPing ping -> encode(MessageType.INDIRECT_PING, ping, IndirectPingCodec.INSTANCE);
            case Ack ack -> encode(MessageType.ACK, ack, AckCodec.INSTANCE);
            case Nack nack -> encode(MessageType.NACK, nack, NackCodec.INSTANCE);
            case Suspect suspect -> encode(MessageType.SUSPECT, suspect, SuspectCodec.INSTANCE);
            case Alive alive -> encode(MessageType.ALIVE, alive, AliveCodec.INSTANCE);
            case Dead dead -> encode(MessageType.DEAD, dead, DeadCodec.INSTANCE);
            case ErrorMessage error -> encode(MessageType.ERROR, error, ErrorMessageCodec.INSTANCE);
            case UserMessage user -> encodeUser(user.content());
            case PushPull state ->
                throw new IllegalArgumentException("push/pull cannot be sent in a packet: join=" + state.join());
        };
    }

    static <T> byte[] encode(int type, T value, Codec<T> codec) {
        MsgpackWriter out = new MsgpackWriter(128);
        out.rawByte(type);
        codec.writeMsgpack(value, out);
        return out.toByteArray();
    }

    private static byte[] encodeUser(Bytes content) {
        byte[] message = new byte[content.length() + 1];
        message[0] = MessageType.USER;
        System.arraycopy(content.array(), 0, message, 1, content.length());
        return message;
    }

    /**
     * Decodes a message from a packet. Does not handle the layer types.
     *
     * @return {@code null} for a type that packets do not carry
     * @throws CodecException with memberlist's message if the input is malformed
     */
    static @Nullable Message decode(int type, byte[] bytes, int from, int to) throws CodecException {
        return switch (type) {
            case MessageType.PING -> read("ping request", PingCodec.INSTANCE, Messages::check, bytes, from, to);
            case MessageType.INDIRECT_PING ->
                read("indirect ping request", IndirectPingCodec.INSTANCE, Messages::check, bytes, from, to);
            case MessageType.ACK -> read("ack response", AckCodec.INSTANCE, Messages::check, bytes, from, to);
            case MessageType.NACK -> read("nack response", NackCodec.INSTANCE, Messages::check, bytes, from, to);
            case MessageType.SUSPECT ->
                read("suspect message", SuspectCodec.INSTANCE, Messages::check, bytes, from, to);
            case MessageType.ALIVE -> read("alive message", AliveCodec.INSTANCE, Messages::check, bytes, from, to);
            case MessageType.DEAD -> read("dead message", DeadCodec.INSTANCE, Messages::check, bytes, from, to);
            case MessageType.USER -> new UserMessage(Bytes.copyOf(bytes, from, to));
            default -> null;
        };
    }

    /** Checks that the numbers in a message fit their Go types. */
    private interface Check<T> {
        T check(T message) throws CodecException;
    }

    private static <T> T read(String description, Codec<T> codec, Check<T> check, byte[] bytes, int from, int to)
            throws CodecException {
        String reason = "EOF";
        try {
            if (from < to) {
                return check.check(MsgpackReader.bounded(bytes, from, to).value(codec, codec.zero()));
            }
        } catch (MsgpackException | CodecException cause) {
            reason = String.valueOf(cause.getMessage());
        }
        throw new CodecException("Failed to decode " + description + ": " + reason);
    }

    static Ping check(Ping ping) throws CodecException {
        checkRange(ping.seqNo(), MAX_UINT32);
        checkRange(ping.sourcePort(), MAX_UINT16);
        return ping;
    }

    private static IndirectPing check(IndirectPing ping) throws CodecException {
        checkRange(ping.seqNo(), MAX_UINT32);
        checkRange(ping.port(), MAX_UINT16);
        checkRange(ping.sourcePort(), MAX_UINT16);
        return ping;
    }

    static Ack check(Ack ack) throws CodecException {
        checkRange(ack.seqNo(), MAX_UINT32);
        return ack;
    }

    private static Nack check(Nack nack) throws CodecException {
        checkRange(nack.seqNo(), MAX_UINT32);
        return nack;
    }

    private static Suspect check(Suspect suspect) throws CodecException {
        checkRange(suspect.incarnation(), MAX_UINT32);
        return suspect;
    }

    private static Alive check(Alive alive) throws CodecException {
        checkRange(alive.incarnation(), MAX_UINT32);
        checkRange(alive.port(), MAX_UINT16);
        return alive;
    }

    private static Dead check(Dead dead) throws CodecException {
        checkRange(dead.incarnation(), MAX_UINT32);
        return dead;
    }

    static NodeState check(NodeState node) throws CodecException {
        checkRange(node.incarnation(), MAX_UINT32);
        checkRange(node.port(), MAX_UINT16);
        return node;
    }

    private static void checkRange(long value, long max) throws CodecException {
        if (value < 0 || value > max) {
            throw new CodecException("codec.decoder: Overflow uint value: " + Long.toUnsignedString(value));
        }
    }
}
