package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import java.util.ArrayList;
import java.util.List;

/** Decodes the innermost message of a stream. Single-use and not thread-safe. */
final class StreamBody {

    private final byte[] content;
    private final MsgpackReader in;

    /** Creates a decoder for {@code content}, which starts with the type byte. */
    StreamBody(byte[] content) {
        this.content = content;
        this.in = MsgpackReader.bounded(content, 1, content.length);
    }

    Message read() throws CodecException {
        int type = content[0] & 0xff;
        return switch (type) {
            case MessageType.PING -> readOrReject("Failed to decode ping: ", type);
            case MessageType.USER -> readOrReject("Failed to receive user message: ", type);
            case MessageType.PUSH_PULL -> readOrReject("Failed to read remote state: ", type);
            // These two types are invalid as the first message of a stream, even when well-formed.
            case MessageType.ACK, MessageType.ERROR -> readOrReject(invalidTypeMessage(type), type);
            default -> throw new CodecException(invalidTypeMessage(type), invalidTypeMessage(type));
        };
    }

    private static String invalidTypeMessage(int type) {
        return "Received invalid msgType (" + type + ")";
    }

    private Message readOrReject(String rejection, int type) throws CodecException {
        try {
            return body(type);
        } catch (MsgpackException | CodecException cause) {
            String reason = String.valueOf(cause.getMessage());
            throw new CodecException(reason, rejection.endsWith(" ") ? rejection + reason : rejection);
        }
    }

    private Message body(int type) throws CodecException {
        return switch (type) {
            case MessageType.PING -> Messages.check(value(PingCodec.INSTANCE));
            case MessageType.ACK -> Messages.check(value(AckCodec.INSTANCE));
            case MessageType.ERROR -> value(ErrorMessageCodec.INSTANCE);
            case MessageType.USER ->
                new UserMessage(readRemaining(value(UserHeaderCodec.INSTANCE).userMsgLen()));
            default -> readPushPull();
        };
    }

    private <T> T value(Codec<T> codec) throws CodecException {
        if (in.position() == content.length) {
            throw new CodecException("EOF");
        }
        return in.value(codec, codec.zero());
    }

    private PushPull readPushPull() throws CodecException {
        PushPullHeader header = value(PushPullHeaderCodec.INSTANCE);
        List<NodeState> nodes = new ArrayList<>(Math.clamp(header.nodes(), 0, 1024));
        for (int index = 0; index < header.nodes(); index++) {
            nodes.add(Messages.check(value(NodeStateCodec.INSTANCE)));
        }
        return new PushPull(header.join(), List.copyOf(nodes), readRemaining(header.userStateLen()));
    }

    private Bytes readRemaining(int size) throws CodecException {
        int from = in.position();
        if (size > 0 && from == content.length) {
            throw new CodecException("EOF");
        }
        if (size < 0 || size > content.length - from) {
            throw new CodecException("unexpected EOF");
        }
        return Bytes.copyOf(content, from, from + size);
    }
}
