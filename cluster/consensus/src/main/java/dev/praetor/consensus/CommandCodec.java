package dev.praetor.consensus;

import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.command.Stamp;
import dev.praetor.state.schema.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Encodes commands as Raft log entries in Consul's format: a type byte followed by the msgpack request (wire-rpc.md
 * section 3.1). The command's stamp follows the request.
 */
public final class CommandCodec {

    /** The bit in the type byte that lets a server skip a type it does not know. */
    private static final int IGNORABLE = 128;

    /** The type of no-op entries. Reserved; never used for a command. */
    private static final int NO_OP = 127;

    private CommandCodec() {}

    /** Encodes a command, omitting the caller's ACL token. */
    public static byte[] encode(Command command) {
        MsgpackWriter out = MsgpackWriter.withoutToken();
        CommandType type = command.type();
        out.rawByte(type.ignorable() ? IGNORABLE | type.number() : type.number());
        write(command.type().codec(), command, out);
        if (command.stamp() != null) {
            command.stamp().write(out);
        }
        return out.toByteArray();
    }

    /** Returns a no-op entry that every server skips. */
    public static byte[] noOp() {
        return new byte[] {(byte) (IGNORABLE | NO_OP)};
    }

    private static <T extends Record> void write(Codec<T> codec, Command command, MsgpackWriter out) {
        @SuppressWarnings("unchecked") // the request and the codec both come from the command's type
        T request = (T) command.request();
        codec.writeMsgpack(request, out);
    }

    /**
     * Decodes a log entry.
     *
     * @return null if the type is unknown and ignorable
     * @throws UnknownCommandException if the type is unknown and not ignorable
     * @throws MsgpackException if the entry is corrupt
     */
    public static @Nullable Command decode(Schema schema, byte[] entry) {
        if (entry.length == 0) {
            throw new MsgpackException("empty log entry");
        }
        int number = entry[0] & 0xff;
        CommandType type = schema.command(number & ~IGNORABLE);
        if (type != null) {
            MsgpackReader in = new MsgpackReader(entry, 1, entry.length);
            Command command = new Command(type, type.codec().readMsgpack(in));
            return in.position() < entry.length ? command.stamped(Stamp.read(in)) : command;
        }
        if ((number & IGNORABLE) != 0) {
            return null;
        }
        throw new UnknownCommandException(number);
    }
}
