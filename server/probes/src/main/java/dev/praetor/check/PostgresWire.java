package dev.praetor.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;

/** Frames the messages of PostgreSQL's protocol 3.0 on one connection. Owned by the probing thread. */
final class PostgresWire {

    /** The limit for all messages from the server together. A login takes under 1 KiB. */
    static final int MAX_RECEIVED_BYTES = 64 * 1024;

    private static final int VERSION = 3 << 16;
    private static final int SSL_REQUEST = 80_877_103;

    /** A message from the server. Reading consumes its body. */
    record Message(char type, ByteBuffer body) {

        int readInt() throws IOException {
            if (body.remaining() < Integer.BYTES) {
                throw invalidResponse();
            }
            return body.getInt();
        }

        byte[] readBytes(int length) throws IOException {
            if (body.remaining() < length) {
                throw invalidResponse();
            }
            byte[] bytes = new byte[length];
            body.get(bytes);
            return bytes;
        }

        String readText() {
            return UTF_8.decode(body).toString();
        }

        /** Reads zero-terminated strings. The last element is the text after the last terminator. */
        List<String> readStrings() {
            return List.of(readText().split("\0", -1));
        }
    }

    /** An error response, with the server's message. */
    static final class Refusal extends IOException {

        private static final long serialVersionUID = 1;

        private final String sqlState;

        private Refusal(List<String> fields) {
            super(field(fields, "S") + ": " + field(fields, "M") + " (SQLSTATE " + field(fields, "C") + ")");
            sqlState = field(fields, "C");
        }

        /** Whether the refusal may come from a {@code pg_hba.conf} rule, as opposed to a wrong password. */
        boolean isUnauthorized() {
            return sqlState.equals("28000");
        }

        boolean isTooManyConnections() {
            return sqlState.equals("53300");
        }

        /** Whether a database rejected the query itself, as opposed to a pooler that cannot reach the database. */
        boolean isUnsupportedQuery() {
            return sqlState.equals("42883") // undefined_function
                    || sqlState.equals("42501") // insufficient_privilege
                    || sqlState.equals("55000") // object_not_in_prerequisite_state
                    || sqlState.equals("0A000"); // feature_not_supported
        }

        private static String field(List<String> fields, String type) {
            return fields.stream()
                    .filter(field -> field.startsWith(type))
                    .findFirst()
                    .orElse(type)
                    .substring(1);
        }
    }

    private final DataInputStream in;
    private final OutputStream out;
    private int remaining = MAX_RECEIVED_BYTES;

    PostgresWire(InputStream in, OutputStream out) {
        this.in = new DataInputStream(in);
        this.out = out;
    }

    /** Returns whether the server agrees to a TLS handshake. Reads exactly one byte. */
    boolean requestTls() throws IOException {
        out.write(ByteBuffer.allocate(8).putInt(8).putInt(SSL_REQUEST).array());
        return switch (in.readUnsignedByte()) {
            case 'S' -> true;
            case 'N' -> false;
            // The server is not yet authenticated, so its message is not shown.
            case 'E' -> throw new IOException("the server responded to the TLS request with an error");
            default -> throw invalidResponse();
        };
    }

    void sendStartup(String user, String database) throws IOException {
        byte[] parameters = strings("user", user, "database", database, "application_name", "praetor-check", "");
        int length = 8 + parameters.length;
        out.write(ByteBuffer.allocate(length)
                .putInt(length)
                .putInt(VERSION)
                .put(parameters)
                .array());
    }

    void sendPassword(String password) throws IOException {
        send('p', strings(password));
    }

    void sendSaslStart(String mechanism, String message) throws IOException {
        byte[] name = strings(mechanism);
        byte[] data = message.getBytes(UTF_8);
        send(
                'p',
                ByteBuffer.allocate(name.length + 4 + data.length)
                        .put(name)
                        .putInt(data.length)
                        .put(data)
                        .array());
    }

    void sendSaslResponse(String message) throws IOException {
        send('p', message.getBytes(UTF_8));
    }

    /** Uses the simple protocol, which works with every pooling mode because it prepares no statement. */
    void sendQuery(String sql) throws IOException {
        send('Q', strings(sql));
    }

    void sendTerminate() throws IOException {
        send('X', new byte[0]);
    }

    /**
     * Returns the next message that is not a notice.
     *
     * @throws Refusal if it is an error response
     */
    Message receive() throws IOException {
        Message message = read();
        while (message.type() == 'N') {
            message = read();
        }
        if (message.type() == 'E') {
            throw new Refusal(message.readStrings());
        }
        return message;
    }

    private Message read() throws IOException {
        char type = (char) in.readUnsignedByte();
        int length = in.readInt();
        if (length < Integer.BYTES || length >= remaining) {
            throw new IOException("the response is not a PostgreSQL login of at most " + MAX_RECEIVED_BYTES + " bytes");
        }
        remaining -= 1 + length;
        byte[] body = new byte[length - Integer.BYTES];
        in.readFully(body);
        return new Message(type, ByteBuffer.wrap(body));
    }

    private void send(char type, byte[] body) throws IOException {
        out.write(ByteBuffer.allocate(5 + body.length)
                .put((byte) type)
                .putInt(4 + body.length)
                .put(body)
                .array());
    }

    private static byte[] strings(String... values) {
        return (String.join("\0", values) + "\0").getBytes(UTF_8);
    }

    static IOException invalidResponse() {
        return new IOException("the response does not follow the PostgreSQL protocol");
    }
}
