package dev.praetor.gossip.serf.message;

import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.Arrays;

/** Encodes and decodes serf messages: a type byte followed by one msgpack value, or two for a relay. */
public final class Messages {

    private Messages() {}

    public static <T> byte[] encode(MessageType type, T body, Codec<T> codec) {
        MsgpackWriter out = new MsgpackWriter();
        out.rawByte(type.number());
        codec.writeMsgpack(body, out);
        return out.toByteArray();
    }

    /**
     * Decodes the value after the type byte, ignoring trailing bytes.
     *
     * @throws MsgpackException if the value is malformed
     */
    public static <T> T decode(byte[] message, Codec<T> codec) {
        return MsgpackReader.bounded(message, 1, message.length).value(codec, codec.zero());
    }

    /** Wraps a message for another member to relay. */
    public static byte[] encodeRelay(RelayHeader header, byte[] message) {
        MsgpackWriter out = new MsgpackWriter();
        out.rawByte(MessageType.RELAY.number());
        RelayHeaderCodec.INSTANCE.writeMsgpack(header, out);
        out.verbatim(message);
        return out.toByteArray();
    }

    /**
     * Splits a relay message into its destination and content.
     *
     * @throws MsgpackException if the header is malformed
     */
    public static Relayed decodeRelay(byte[] relay) {
        MsgpackReader in = MsgpackReader.bounded(relay, 1, relay.length);
        RelayHeader header = in.value(RelayHeaderCodec.INSTANCE, RelayHeaderCodec.INSTANCE.zero());
        return new Relayed(header, Arrays.copyOfRange(relay, in.position(), relay.length));
    }

    /** A message to forward unchanged. */
    public record Relayed(RelayHeader header, byte[] message) {}
}
