package dev.praetor.agent.autoconfig;

import dev.praetor.base.Bytes;
import dev.praetor.grpc.proto.BadMessageException;
import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.grpc.proto.MessageWriter;
import dev.praetor.protocol.RpcException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The fields of {@code auto_config}'s protobuf messages that agents use (wire-rpc.md section 5). Immutable. */
final class Schema {

    private enum Type {
        TEXT,
        TEXTS,
        FLAG,
        NUMBER,
        TIME,
        MESSAGE,
        MESSAGES
    }

    private record Field(int number, String name, Type type, Schema schema) {}

    private static final Schema SCALAR = new Schema();

    static final Schema REQUEST = new Schema(
            text(1, "Datacenter"),
            text(2, "Node"),
            text(4, "Segment"),
            text(5, "JWT"),
            text(7, "CSR"),
            text(8, "Partition"));

    private static final Schema ACL = new Schema(
            flag(1, "Enabled"),
            text(2, "PolicyTTL"),
            text(3, "RoleTTL"),
            text(4, "TokenTTL"),
            text(5, "DownPolicy"),
            text(6, "DefaultPolicy"),
            flag(7, "EnableKeyListPolicy"),
            message(8, "Tokens", text(5, "Agent")));

    private static final Schema CONFIG = new Schema(
            text(1, "Datacenter"),
            text(2, "PrimaryDatacenter"),
            text(3, "NodeName"),
            new Field(5, "ACL", Type.MESSAGE, ACL),
            message(
                    7,
                    "Gossip",
                    message(1, "Encryption", text(1, "Key"), flag(2, "VerifyIncoming"), flag(3, "VerifyOutgoing")),
                    scalar(2, "RetryJoinLAN", Type.TEXTS)),
            message(
                    8,
                    "TLS",
                    flag(1, "VerifyOutgoing"),
                    flag(2, "VerifyServerHostname"),
                    text(3, "CipherSuites"),
                    text(4, "MinVersion")));

    private static final Schema ROOT = new Schema(
            text(1, "ID"),
            text(2, "Name"),
            scalar(3, "SerialNumber", Type.NUMBER),
            text(4, "SigningKeyID"),
            text(5, "ExternalTrustDomain"),
            scalar(6, "NotBefore", Type.TIME),
            scalar(7, "NotAfter", Type.TIME),
            text(8, "RootCert"),
            scalar(9, "IntermediateCerts", Type.TEXTS),
            flag(12, "Active"),
            text(14, "PrivateKeyType"),
            scalar(15, "PrivateKeyBits", Type.NUMBER),
            raftIndex(16));

    static final Schema RESPONSE = new Schema(
            new Field(1, "Config", Type.MESSAGE, CONFIG),
            message(
                    2,
                    "CARoots",
                    text(1, "ActiveRootID"),
                    text(2, "TrustDomain"),
                    new Field(3, "Roots", Type.MESSAGES, ROOT),
                    message(4, "QueryMeta", scalar(1, "Index", Type.NUMBER))),
            message(
                    3,
                    "Certificate",
                    text(1, "SerialNumber"),
                    text(2, "CertPEM"),
                    text(6, "Agent"),
                    text(7, "AgentURI"),
                    scalar(8, "ValidAfter", Type.TIME),
                    scalar(9, "ValidBefore", Type.TIME),
                    raftIndex(11)),
            scalar(4, "ExtraCACertificates", Type.TEXTS));

    private final List<Field> fields;

    private Schema(Field... fields) {
        this.fields = List.of(fields);
    }

    private static Field text(int number, String name) {
        return scalar(number, name, Type.TEXT);
    }

    private static Field flag(int number, String name) {
        return scalar(number, name, Type.FLAG);
    }

    private static Field scalar(int number, String name, Type type) {
        return new Field(number, name, type, SCALAR);
    }

    private static Field message(int number, String name, Field... fields) {
        return new Field(number, name, Type.MESSAGE, new Schema(fields));
    }

    private static Field raftIndex(int number) {
        return message(
                number, "RaftIndex", scalar(1, "CreateIndex", Type.NUMBER), scalar(2, "ModifyIndex", Type.NUMBER));
    }

    Bytes encode(Message message) {
        MessageWriter out = new MessageWriter();
        write(out, message);
        return Bytes.wrap(out.toByteArray());
    }

    private void write(MessageWriter out, Message message) {
        for (Field field : fields) {
            if (message.has(field.name())) {
                write(out, field, message);
            }
        }
    }

    private static void write(MessageWriter out, Field field, Message message) {
        int number = field.number();
        String name = field.name();
        switch (field.type()) {
            case TEXT -> out.string(number, message.text(name));
            case TEXTS -> message.list(name, String.class).forEach(text -> out.oneOf(number, text));
            case FLAG -> out.bool(number, message.flag(name));
            case NUMBER -> out.number(number, message.number(name));
            case TIME -> out.message(number, message.time(name), (to, time) -> to.number(1, time.getEpochSecond()));
            case MESSAGE -> out.message(number, message.message(name), field.schema()::write);
            case MESSAGES ->
                message.list(name, Message.class).forEach(each -> out.message(number, each, field.schema()::write));
        }
    }

    /**
     * Decodes a message, skipping unknown fields.
     *
     * @throws RpcException if it is malformed
     */
    Message decode(Bytes encoded) {
        try {
            return read(new MessageReader(encoded.array()));
        } catch (BadMessageException | DateTimeException e) {
            throw new RpcException("malformed auto-config message: " + e.getMessage());
        }
    }

    private Message read(MessageReader in) {
        Message message = new Message();
        Map<String, List<Object>> repeated = new HashMap<>();
        for (int number = in.next(); number != 0; number = in.next()) {
            for (Field field : fields) {
                if (field.number() != number) {
                    continue;
                }
                if (field.type() == Type.TEXTS || field.type() == Type.MESSAGES) {
                    repeated.computeIfAbsent(field.name(), _ -> new ArrayList<>())
                            .add(read(in, field));
                } else {
                    message.set(field.name(), read(in, field));
                }
            }
        }
        repeated.forEach(message::set);
        return message;
    }

    private static Object read(MessageReader in, Field field) {
        return switch (field.type()) {
            case TEXT, TEXTS -> in.string();
            case FLAG -> in.bool();
            case NUMBER -> Long.toUnsignedString(in.number());
            case TIME -> readTime(in.message()).toString();
            case MESSAGE, MESSAGES -> field.schema().read(in.message());
        };
    }

    /** Certificates have no fractions of a second. */
    private static Instant readTime(MessageReader in) {
        long seconds = 0;
        for (int number = in.next(); number != 0; number = in.next()) {
            if (number == 1) {
                seconds = in.number();
            }
        }
        return Instant.ofEpochSecond(seconds);
    }
}
