package dev.praetor.agent.check;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists listening sockets with Linux's sock_diag(7), which needs no privileges. Unlike {@code /proc/net/tcp}, it does not
 * walk the established connections, so it takes microseconds. An idle agent refreshes the list several times a second, so
 * a refresh allocates nothing. Not thread-safe.
 *
 * <p>Messages are read as little-endian 32-bit words, as on x86-64 and ARM64.
 */
final class SockDiag implements ListenerTable {

    enum Protocol {
        TCP(6, 10),
        /** A UDP socket without a peer is in the state {@code TCP_CLOSE}. */
        UDP(17, 7);

        private final int number;
        private final int listeningState;

        Protocol(int number, int listeningState) {
            this.number = number;
            this.listeningState = listeningState;
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int AF_NETLINK = 16;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_NONBLOCK = 0x800;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final int NLMSG_ERROR = 2;
    private static final int NLMSG_DONE = 3;
    private static final int SOCK_DIAG_BY_FAMILY = 20;
    private static final int NLM_F_REQUEST_DUMP = 0x301;
    private static final int INET_DIAG_SKV6ONLY = 11;

    /** The sizes in words of nlmsghdr, inet_diag_req_v2 and inet_diag_msg. */
    private static final int HEADER = 4;

    private static final int REQUEST = 14;
    private static final int RESPONSE = 18;

    /** The kernel's largest datagram for a dump. */
    private static final int BUFFER_BYTES = 32_768;

    /** A row is the port with its flag, and then the address as IPv6. IPv4 addresses are mapped: ::ffff:a.b.c.d. */
    private static final int ROW = 5;

    private static final int V6_ONLY = 1 << 16;
    private static final int MAPPED = 0xffff0000;

    private final int descriptor;
    private final MemorySegment errno;
    private final MemorySegment ipv4Request;
    private final MemorySegment ipv6Request;
    private final MemorySegment buffer;
    private final int[] words = new int[BUFFER_BYTES / Integer.BYTES];
    private int[] rows = new int[16 * ROW];
    private int length;
    private boolean changed;

    /** Loaded on first use, because linking takes a while. */
    private static final class Libc {
        static final FunctionDescriptor TRANSFER =
                FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
        static final MethodHandle SOCKET =
                link("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
        static final MethodHandle SEND = link("send", TRANSFER);
        static final MethodHandle RECV = link("recv", TRANSFER);
        static final MethodHandle CLOSE = link("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

        @SuppressWarnings("restricted") // neither the JDK nor Netty can open a netlink socket
        private static MethodHandle link(String name, FunctionDescriptor signature) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(
                    linker.defaultLookup().findOrThrow(name), signature, Linker.Option.captureCallState("errno"));
        }
    }

    /**
     * Opens the socket. May block.
     *
     * @throws IOException if this system has no sock_diag, or a sandbox denies it
     */
    SockDiag(Protocol protocol) throws IOException {
        if (!"Linux".equals(System.getProperty("os.name")) || ByteOrder.nativeOrder() != ByteOrder.LITTLE_ENDIAN) {
            throw new IOException("only Linux on x86-64 and ARM64 is supported");
        }
        Arena arena = Arena.ofAuto();
        errno = arena.allocate(Linker.Option.captureStateLayout());
        buffer = arena.allocate(BUFFER_BYTES, Integer.BYTES);
        ipv4Request = request(arena, AF_INET, protocol);
        ipv6Request = request(arena, AF_INET6, protocol);
        try {
            descriptor = (int) Libc.SOCKET.invokeExact(
                    errno, AF_NETLINK, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
        } catch (Throwable cause) {
            throw new IOException("cannot call the C library: " + cause, cause);
        }
        check("socket(AF_NETLINK)", descriptor);
    }

    private static MemorySegment request(Arena arena, int family, Protocol protocol) {
        int[] message = new int[HEADER + REQUEST];
        message[0] = message.length * Integer.BYTES;
        message[1] = SOCK_DIAG_BY_FAMILY | NLM_F_REQUEST_DUMP << 16;
        message[HEADER] = family | protocol.number << 8;
        message[HEADER + 1] = 1 << protocol.listeningState;
        return arena.allocateFrom(JAVA_INT, message);
    }

    @Override
    public boolean refresh() throws IOException {
        int before = length;
        length = 0;
        changed = false;
        dump(ipv4Request);
        dump(ipv6Request);
        return changed || length != before;
    }

    /** The kernel produces each datagram during the previous call, so there is never anything to wait for. */
    private void dump(MemorySegment request) throws IOException {
        check("send", transfer(true, request));
        while (true) {
            int bytes = check("recv", transfer(false, buffer));
            int end = bytes / Integer.BYTES;
            MemorySegment.copy(buffer, JAVA_INT, 0, words, 0, end);
            int at = 0;
            do {
                int size = Math.ceilDiv(words[at], Integer.BYTES);
                if (size <= HEADER || size > end - at) {
                    throw new IOException("sock_diag returned a message of " + words[at] + " bytes");
                }
                int type = words[at + 1] & 0xffff;
                if (type == NLMSG_DONE || type == NLMSG_ERROR) {
                    if (words[at + HEADER] < 0) {
                        throw new IOException("sock_diag failed with errno " + -words[at + HEADER]);
                    }
                    return;
                }
                if (type == SOCK_DIAG_BY_FAMILY && size >= HEADER + RESPONSE) {
                    addSocket(at + HEADER, at + size);
                }
                at += size;
            } while (at < end);
        }
    }

    private long transfer(boolean send, MemorySegment data) throws IOException {
        try {
            return send
                    ? (long) Libc.SEND.invokeExact(errno, descriptor, data, data.byteSize(), 0)
                    : (long) Libc.RECV.invokeExact(errno, descriptor, data, data.byteSize(), 0);
        } catch (Throwable cause) {
            throw new IOException("cannot call the C library: " + cause, cause);
        }
    }

    private int check(String call, long result) throws IOException {
        if (result < 0) {
            throw new IOException(call + " failed with errno " + errno.get(JAVA_INT, 0));
        }
        return (int) result;
    }

    /** Adds the inet_diag_msg that starts at a word: the family, then both ports, then the local address. */
    private void addSocket(int at, int end) {
        int port = Integer.reverseBytes(words[at + 1]) >>> 16;
        if ((words[at] & 0xff) == AF_INET) {
            addRow(port, 0, 0, MAPPED, words[at + 2]);
        } else {
            int flag = isV6Only(at + RESPONSE, end) ? V6_ONLY : 0;
            addRow(port | flag, words[at + 2], words[at + 3], words[at + 4], words[at + 5]);
        }
    }

    private boolean isV6Only(int attributes, int end) {
        for (int at = attributes; at + 1 < end; at += Math.max(1, Math.ceilDiv(words[at] & 0xffff, Integer.BYTES))) {
            if (words[at] >>> 16 == INET_DIAG_SKV6ONLY) {
                return (words[at + 1] & 0xff) != 0;
            }
        }
        return false;
    }

    private void addRow(int port, int first, int second, int third, int fourth) {
        if (length == rows.length) {
            rows = Arrays.copyOf(rows, 2 * length);
        }
        append(port);
        append(first);
        append(second);
        append(third);
        append(fourth);
    }

    /** The kernel lists unchanged sockets in the same order, so overwriting the rows finds any change. */
    private void append(int word) {
        changed |= rows[length] != word;
        rows[length++] = word;
    }

    @Override
    public boolean serves(InetSocketAddress address) {
        ByteBuffer bytes = ByteBuffer.wrap(address.getAddress().getAddress()).order(ByteOrder.LITTLE_ENDIAN);
        boolean ipv4 = bytes.remaining() == Integer.BYTES;
        int[] wanted = ipv4
                ? new int[] {0, 0, MAPPED, bytes.getInt()}
                : new int[] {bytes.getInt(), bytes.getInt(), bytes.getInt(), bytes.getInt()};
        for (int at = 0; at < length; at += ROW) {
            if ((rows[at] & 0xffff) == address.getPort()
                    && (Arrays.equals(rows, at + 1, at + ROW, wanted, 0, wanted.length) || isWildcard(at, ipv4))) {
                return true;
            }
        }
        return false;
    }

    /** 0.0.0.0 includes only IPv4, and :: includes both families unless the socket has IPV6_V6ONLY. */
    private boolean isWildcard(int at, boolean ipv4) {
        if ((rows[at + 1] | rows[at + 2] | rows[at + 4]) != 0) {
            return false;
        }
        return rows[at + 3] == MAPPED ? ipv4 : rows[at + 3] == 0 && !(ipv4 && (rows[at] & V6_ONLY) != 0);
    }

    @Override
    public int size() {
        return length / ROW;
    }

    @Override
    public void close() {
        try {
            check("close", (int) Libc.CLOSE.invokeExact(errno, descriptor));
        } catch (Throwable cause) {
            LOG.atDebug().addKeyValue("error", cause).log("Failed to close the sock_diag socket");
        }
    }
}
