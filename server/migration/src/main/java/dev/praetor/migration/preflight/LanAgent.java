package dev.praetor.migration.preflight;

import dev.praetor.base.Version;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.migration.ConsulRelease;
import java.util.Map;
import java.util.Optional;

/** A member of the LAN pool or a federated server, as gossip or the HTTP API describes it. */
public record LanAgent(String name, Map<String, String> tags, MemberStatus status) {

    /** Whether the agent runs Consul and has not left. Praetor's HTTP API hides its own tag, so this reads the build. */
    boolean runsConsul() {
        return status != MemberStatus.LEFT && !tag("build").endsWith(":" + Version.REVISION);
    }

    public boolean isConsulServer() {
        return runsConsul() && tag("role").equals(Pools.SERVER_ROLE);
    }

    boolean isStandby() {
        return status == MemberStatus.ALIVE && !runsConsul() && tag("role").equals(Pools.SERVER_ROLE);
    }

    boolean hasAcls() {
        return tag("acls").equals("1");
    }

    /** Returns the ID of a Praetor server's Raft cluster, or an empty string if it is unknown. */
    String cluster() {
        return tag(RaftClusters.TAG);
    }

    String id() {
        return tag("id");
    }

    /** Returns the version with any suffix, such as {@code 1.21.4+ent}. */
    String version() {
        String version = tag("build").split(":", -1)[0];
        return version.isEmpty() ? "unknown" : version;
    }

    /** Returns the minor release. */
    Optional<ConsulRelease> release() {
        return ConsulRelease.parse(tag("build")).map(ConsulRelease::minorRelease);
    }

    boolean isEnterprise() {
        return version().contains("+ent");
    }

    private String tag(String key) {
        return tags.getOrDefault(key, "");
    }
}
