package dev.praetor.interop.fault.cluster;

import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A host in a {@link Network}. The HTTP API uses a Unix socket, which is reachable across network namespaces. */
record NamespaceHost(
        NamespaceHolder holder, String address, Map<String, Integer> ports, Path directory, boolean hasDedicatedDisk)
        implements Host {

    private Path socket() {
        return directory.resolve("http.sock");
    }

    @Override
    public String httpSetting() {
        return "unix://" + socket();
    }

    @Override
    public SocketAddress http() {
        return UnixDomainSocketAddress.of(socket());
    }

    @Override
    public List<String> command(List<String> program) {
        return holder.enter(program);
    }

    @Override
    public Path data() {
        return directory.resolve("data");
    }

    @Override
    public Path externalData() {
        return Path.of("/proc/" + holder.pid() + "/root" + data());
    }

    /** Fills the disk completely, or frees the space again. */
    void fill(boolean full) throws IOException {
        String filling = data().resolve("filling").toString();
        if (full) {
            holder.run("sh", "-c", "cat /dev/zero >'" + filling + "' 2>/dev/null || true");
        } else {
            holder.run("rm", "-f", filling);
        }
    }

    @Override
    public void close() throws IOException {
        holder.close();
    }
}
