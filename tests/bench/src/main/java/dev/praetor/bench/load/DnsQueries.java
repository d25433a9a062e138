package dev.praetor.bench.load;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Encodes and sends DNS queries (RFC 1035). */
public final class DnsQueries {

    private static final int A = 1;
    private static final int PTR = 12;
    private static final int SRV = 33;
    private static final int NXDOMAIN = 3;
    private static final int HEADER_BYTES = 12;

    /** The UDP payload size that current resolvers advertise. */
    private static final int EDNS_BYTES = 1232;

    private DnsQueries() {}

    /** A query for the addresses of a name, with EDNS. */
    public static byte[] addresses(String name) {
        return query(name, A);
    }

    /** A query for the SRV records of a name, with EDNS. */
    public static byte[] srv(String name) {
        return query(name, SRV);
    }

    /**
     * Sends a query from a new socket, as a stub resolver does, and fails unless the response has answer records.
     *
     * @return the number of answer records
     */
    public static int resolve(InetSocketAddress server, byte[] query, Duration timeout) throws IOException {
        ByteBuffer response = exchange(server, query, timeout);
        if (!hasAnswers(response)) {
            throw new IOException("no answer records, with DNS response code " + (response.get(3) & 0xF));
        }
        return response.getShort(6);
    }

    /** Returns the IPv4 addresses of a name, which are none if it does not exist. */
    public static List<InetAddress> lookUp(InetSocketAddress server, String name, Duration timeout) throws IOException {
        ByteBuffer response = exchange(server, addresses(name), timeout);
        int code = response.get(3) & 0xF;
        if (code != 0 && code != NXDOMAIN) {
            throw new IOException("the lookup of " + name + " failed with DNS response code " + code);
        }
        skipName(response.position(HEADER_BYTES));
        response.getInt(); // the type and class
        List<InetAddress> found = new ArrayList<>();
        for (int left = response.getShort(6); left > 0; left--) {
            skipName(response);
            int type = response.getShort();
            response.position(response.position() + Short.BYTES + Integer.BYTES); // the class and TTL
            byte[] data = new byte[response.getShort()];
            response.get(data);
            if (type == A) {
                found.add(InetAddress.getByAddress(data));
            }
        }
        return found;
    }

    private static void skipName(ByteBuffer message) {
        int length = message.get();
        for (; length > 0; length = message.get()) {
            message.position(message.position() + length);
        }
        if (length < 0) {
            message.get(); // the rest of a pointer
        }
    }

    /** Sends a query over UDP, and returns the response. */
    public static ByteBuffer exchange(InetSocketAddress server, byte[] query, Duration timeout) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSoTimeout((int) timeout.toMillis());
            socket.send(new DatagramPacket(query, query.length, server));
            byte[] response = new byte[EDNS_BYTES];
            DatagramPacket packet = new DatagramPacket(response, response.length);
            socket.receive(packet);
            return ByteBuffer.wrap(Arrays.copyOf(response, packet.getLength()));
        }
    }

    /** Sends a query on a new TCP connection, and returns the response. */
    public static ByteBuffer exchangeOverTcp(InetSocketAddress server, byte[] query, Duration timeout)
            throws IOException {
        try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
            socket.setSoTimeout((int) timeout.toMillis());
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Short.BYTES + query.length)
                            .putShort((short) query.length)
                            .put(query)
                            .array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return ByteBuffer.wrap(in.readNBytes(in.readUnsignedShort()));
        }
    }

    /** Returns whether a response reports success and has at least one answer record. */
    public static boolean hasAnswers(ByteBuffer response) {
        return (response.get(3) & 0xF) == 0 && response.getShort(6) != 0;
    }

    /** Returns whether a response says that the name does not exist. */
    public static boolean isMissing(ByteBuffer response) {
        return (response.get(3) & 0xF) == NXDOMAIN;
    }

    /** A query for the name of an IPv4 address, with EDNS. */
    public static byte[] reverse(String address) {
        return query(String.join(".", List.of(address.split("\\.", -1)).reversed()) + ".in-addr.arpa", PTR);
    }

    private static byte[] query(String name, int type) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeWords(out, 0, 0x0100, 1, 0, 0, 1);
        for (String label : name.split("\\.", -1)) {
            out.write(label.length());
            out.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
        }
        out.write(0);
        writeWords(out, type, 1);
        out.write(0);
        writeWords(out, 41, EDNS_BYTES, 0, 0, 0);
        return out.toByteArray();
    }

    private static void writeWords(ByteArrayOutputStream out, int... words) {
        for (int word : words) {
            out.write(word >> 8);
            out.write(word);
        }
    }
}
