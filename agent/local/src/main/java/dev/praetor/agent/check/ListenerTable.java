package dev.praetor.agent.check;

import java.io.IOException;
import java.net.InetSocketAddress;

/** The listening sockets of one protocol in this network namespace, as of the last refresh. Not thread-safe. */
interface ListenerTable extends AutoCloseable {

    /** Reads the sockets again without blocking, and returns whether they have changed. */
    boolean refresh() throws IOException;

    /** Returns whether a socket listens on a local address, or on a wildcard that includes it. */
    boolean serves(InetSocketAddress address);

    int size();

    @Override
    void close();
}
