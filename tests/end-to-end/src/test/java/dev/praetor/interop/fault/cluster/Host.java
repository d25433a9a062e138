package dev.praetor.interop.fault.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The environment of one server: its address, its ports and how to run a command there. */
interface Host extends Closeable {

    /** The IP address of the server. */
    String address();

    /**
     * The {@code http}, {@code server}, {@code serf_lan} and {@code serf_wan} ports, which are the same on every
     * server.
     */
    Map<String, Integer> ports();

    /** The value of {@code addresses.http}. */
    String httpSetting();

    /** The address at which the test process reaches the HTTP API. */
    SocketAddress http();

    /** Returns a command that runs a program on this host, with no wrapper process left in between. */
    List<String> command(List<String> program);

    /** The data directory as the server sees it. */
    Path data();

    /** The data directory as the test process sees it. */
    Path externalData();

    @Override
    void close() throws IOException;
}
