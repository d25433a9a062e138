package dev.praetor.agent.join;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.file.DurableFile;
import dev.praetor.base.text.TextDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The files in {@code enrollment.directory} that describe the cluster. All methods block. */
public record MembershipFiles(Path directory) {

    /** A server's addresses, as {@code ip:port}. */
    record Server(String gossip, String rpc) {}

    /** Returns the configured files, or null if the agent was set up manually. */
    public static @Nullable MembershipFiles of(RuntimeConfig config) {
        CredentialFiles credentials = CredentialFiles.of(config);
        return credentials == null ? null : new MembershipFiles(credentials.directory());
    }

    /** Returns the last known servers. The file is only a hint, so a missing or damaged one is not an error. */
    List<Server> readServers() {
        try {
            return new String(TextDecoder.read(directory.resolve("servers")), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.strip().split("\\s+", -1))
                    .filter(fields -> fields.length == 2)
                    .map(fields -> new Server(fields[0], fields[1]))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    void writeServers(List<Server> servers) throws IOException {
        DurableFile.replace(
                directory.resolve("servers"),
                servers.stream()
                        .map(server -> server.gossip() + " " + server.rpc() + "\n")
                        .collect(Collectors.joining()));
    }

    /** Makes the first server enable DNS when it creates the cluster. */
    public void requestDns() throws IOException {
        DurableFile.replace(dnsRequest(), "");
    }

    Path dnsRequest() {
        return directory.resolve("seed-dns");
    }

    private Path dnsMarker() {
        return directory.resolve("dns");
    }

    /** Returns the last known state, so that a restarted agent does not deny that services exist. */
    boolean isDnsEnabled() {
        return Files.exists(dnsMarker());
    }

    void setDnsEnabled(boolean enabled) throws IOException {
        if (enabled && !isDnsEnabled()) {
            DurableFile.replace(dnsMarker(), "");
        } else if (!enabled && isDnsEnabled()) {
            DurableFile.delete(dnsMarker());
        }
    }
}
