package dev.praetor.agent.config;

import dev.praetor.model.catalog.Locality;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The node's identity and role (config.md section 2).
 *
 * @param datacenter lowercase; default {@code dc1}
 * @param primaryDatacenter defaults to the datacenter
 * @param name defaults to the host name
 * @param id the configured lowercase UUID; if empty, it is read from the data directory or generated
 * @param meta at most 64 pairs
 * @param taggedAddresses the configured addresses, overridden by those derived from the advertise addresses
 * @param dataDirectory {@code null} for a dev agent, which keeps everything in memory
 * @param devMode whether {@code -dev} was given
 * @param server whether the agent is a server
 * @param bootstrap whether the server may bootstrap a cluster on its own
 * @param bootstrapExpect the number of servers that bootstrap together; 0 if unset
 */
public record NodeConfig(
        String datacenter,
        String primaryDatacenter,
        String name,
        String id,
        Map<String, String> meta,
        Map<String, String> taggedAddresses,
        @Nullable Locality locality,
        @Nullable Path dataDirectory,
        boolean devMode,
        boolean server,
        boolean bootstrap,
        int bootstrapExpect) {

    /** Returns {@code server} or {@code client}, for messages and logger names. */
    public String role() {
        return server ? "server" : "client";
    }
}
