package dev.praetor.consensus.jraft;

import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import dev.praetor.consensus.jraft.storage.IdentityFile;
import dev.praetor.consensus.jraft.storage.RocksLog;
import dev.praetor.consensus.jraft.storage.SnapshotDirectory;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines a member's cluster ID at startup. */
final class Identities {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private Identities() {}

    /**
     * Loads the cluster ID from its file if the member has a log. A member without a log belongs to no cluster even if
     * the file exists, because it holds no entries that a cluster could rely on.
     */
    static ClusterIdentity open(JRaftSettings settings, RocksLog log, FatalErrorHandler fatal) {
        IdentityFile file = new IdentityFile(settings.directory(), fatal);
        boolean isEmpty = isNew(settings, log);
        ClusterIdentity identity = new ClusterIdentity(isEmpty ? "" : file.load(), file::save);
        if (isEmpty && !settings.initialMembers().isEmpty()) {
            identity.bootstrap(settings.initialMembers());
        }
        return identity;
    }

    /**
     * Checks a member's identity against the configuration in its log, after the log has been read.
     *
     * @throws ConsensusStartException if the member has data and peers but its cluster ID file is missing
     */
    static void verify(
            JRaftSettings settings,
            RocksLog log,
            ClusterIdentity identity,
            List<Member> members,
            FatalErrorHandler fatal) {
        String self = settings.self().id();
        List<String> ids = members.stream().map(Member::id).toList();
        if (identity.name().isEmpty() && !isNew(settings, log)) {
            if (ids.size() > 1) {
                throw new IdentityFile(settings.directory(), fatal).missing();
            }
            identity.bootstrap(List.of(settings.self()));
        }
        if (!ids.isEmpty() && !ids.contains(self)) {
            LOG.atWarn()
                    .addKeyValue("id", self)
                    .addKeyValue("configuration", ids)
                    .log("this server is not in its own Raft configuration and waits for a leader to add it; if its"
                            + " node-id file was lost, stop it and write its old ID into that file");
        }
    }

    /** Returns whether a member has neither a log nor a snapshot. */
    static boolean isNew(JRaftSettings settings, RocksLog log) {
        return !log.hasEntries() && !SnapshotDirectory.hasSnapshot(settings.snapshots());
    }
}
