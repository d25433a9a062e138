package dev.praetor.cli.command.demo;

import dev.praetor.base.go.GoAddress;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * A block of free ports on 127.0.0.1, with four for each agent and one for DNS.
 *
 * <p>Ports that the kernel assigns would not do: any outgoing connection could take one before its agent starts, or
 * while the leader is down. The blocks are below that range. A demo holds its block's last port, so that other demos
 * skip the block.
 */
record DemoPorts(int first, ServerSocket lock) implements Closeable {

    static final InetAddress LOOPBACK = GoAddress.of("127.0.0.1");

    private static final int FIRST = 18_500;
    private static final int PER_AGENT = 4;
    private static final int BLOCK = 20;
    private static final int BLOCKS = 50;

    static DemoPorts reserve() throws IOException {
        int end = FIRST + BLOCK * BLOCKS;
        String reason = "";
        for (int first = FIRST; first < end; first += BLOCK) {
            try {
                return reserveBlock(first);
            } catch (BindException e) {
                reason = String.valueOf(e.getMessage());
            }
        }
        throw new IOException("the demo needs " + BLOCK + " consecutive free ports on 127.0.0.1 between " + FIRST
                + " and " + (end - 1) + ": " + reason);
    }

    private static DemoPorts reserveBlock(int first) throws IOException {
        ServerSocket lock = new ServerSocket(first + BLOCK - 1, 1, LOOPBACK);
        try {
            for (int port = first; port < lock.getLocalPort(); port++) {
                new ServerSocket(port, 1, LOOPBACK).close();
                new DatagramSocket(port, LOOPBACK).close();
            }
            return new DemoPorts(first, lock);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    int firstOf(int agent) {
        return first + agent * PER_AGENT;
    }

    int dns() {
        return first + BLOCK - 2;
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
