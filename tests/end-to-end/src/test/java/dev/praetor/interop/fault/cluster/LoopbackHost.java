package dev.praetor.interop.fault.cluster;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A loopback address, 127.x.y.z. Needs no privileges, but does not support partitions. */
record LoopbackHost(String address, Map<String, Integer> ports, Path data) implements Host {

    @Override
    public String httpSetting() {
        return address;
    }

    @Override
    public SocketAddress http() {
        return new InetSocketAddress(address, ports.get("http"));
    }

    @Override
    public List<String> command(List<String> program) {
        return program;
    }

    @Override
    public Path externalData() {
        return data;
    }

    @Override
    public void close() {}
}
