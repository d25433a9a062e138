package dev.praetor.agent.dns.edge;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** A local upstream DNS server with scripted responses. */
final class FakeRecursor implements AutoCloseable {

    /** Maps a query to any number of responses. Only the first is sent over TCP. */
    interface Behavior {
        List<byte[]> answers(Message query, boolean tcp) throws IOException;
    }

    private final DatagramSocket udpSocket;
    private final ServerSocket tcpSocket;
    private final Behavior behavior;

    /** The received queries, in order. */
    final List<Message> queries = new CopyOnWriteArrayList<>();

    FakeRecursor(Behavior behavior) throws IOException {
        this.behavior = behavior;
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        ServerSocket tcp = new ServerSocket(0, 50, loopback);
        DatagramSocket udp = tryBindUdp(tcp.getLocalPort(), loopback);
        // A port that is free for TCP may be in use for UDP.
        while (udp == null) {
            tcp.close();
            tcp = new ServerSocket(0, 50, loopback);
            udp = tryBindUdp(tcp.getLocalPort(), loopback);
        }
        tcpSocket = tcp;
        udpSocket = udp;
        Thread.ofVirtual().start(this::serveDatagrams);
        Thread.ofVirtual().start(this::serveConnections);
    }

    private static @Nullable DatagramSocket tryBindUdp(int port, InetAddress loopback) throws SocketException {
        try {
            return new DatagramSocket(port, loopback);
        } catch (BindException inUse) {
            return null;
        }
    }

    /** Responds to every query with one address. */
    static Behavior address(String address) {
        return (query, tcp) ->
                List.of(answer(query, Rcode.NOERROR, "A " + address).toWire());
    }

    /** Responds to every query with a response code. */
    static Behavior code(int code) {
        return (query, tcp) -> List.of(answer(query, code).toWire());
    }

    /** Never responds. */
    static Behavior silent() {
        return (query, tcp) -> List.of();
    }

    /** Builds a response. Each record is given as {@code TYPE data} and gets the question's name. */
    static Message answer(Message query, int code, String... records) throws IOException {
        Message answer = new Message(query.getHeader().getID());
        answer.getHeader().setFlag(Flags.QR);
        answer.getHeader().setFlag(Flags.RA);
        answer.getHeader().setRcode(code);
        answer.addRecord(query.getQuestion(), Section.QUESTION);
        for (String record : records) {
            int space = record.indexOf(' ');
            answer.addRecord(
                    Record.fromString(
                            query.getQuestion().getName(),
                            Type.value(record.substring(0, space)),
                            DClass.IN,
                            77,
                            record.substring(space + 1),
                            Name.root),
                    Section.ANSWER);
        }
        return answer;
    }

    String address() {
        return "127.0.0.1:" + tcpSocket.getLocalPort();
    }

    private void serveDatagrams() {
        DatagramPacket packet = new DatagramPacket(new byte[65535], 65535);
        while (!udpSocket.isClosed()) {
            try {
                udpSocket.receive(packet);
                byte[] query = Arrays.copyOf(packet.getData(), packet.getLength());
                for (byte[] answer : answers(query, false)) {
                    udpSocket.send(
                            new DatagramPacket(answer, answer.length, (InetSocketAddress) packet.getSocketAddress()));
                }
            } catch (IOException e) {
                // closed, or an unsupported query
            }
        }
    }

    private void serveConnections() {
        while (!tcpSocket.isClosed()) {
            try (Socket socket = tcpSocket.accept()) {
                DataInputStream in = new DataInputStream(socket.getInputStream());
                byte[] query = new byte[in.readUnsignedShort()];
                in.readFully(query);
                for (byte[] answer : answers(query, true)) {
                    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                    out.writeShort(answer.length);
                    out.write(answer);
                }
            } catch (IOException e) {
                // closed, or an unsupported query
            }
        }
    }

    private List<byte[]> answers(byte[] query, boolean tcp) throws IOException {
        Message message = new Message(query);
        queries.add(message);
        return behavior.answers(message, tcp);
    }

    @Override
    public void close() throws IOException {
        udpSocket.close();
        tcpSocket.close();
    }
}
