package dev.praetor.consensus.jraft;

import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import dev.praetor.consensus.jraft.storage.IdentityFile;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks a member's cluster ID and node ID at startup. */
final class Identities {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private Identities() {}

    /**
     * Checks a member's identity against the configuration in its log, after the log has been read.
     *
     * @throws ConsensusStartException if the only voter has non-voters but no cluster ID file. With other voters, the
     *     storage audit has already reported that as damage, which they can repair.
     */
    static void verify(JRaftSettings settings, RaftFiles files, List<Member> members, FatalErrorHandler fatal) {
        String self = settings.self().id();
        List<String> ids = members.stream().map(Member::id).toList();
        if (files.cluster.name().isEmpty() && !files.isNew() && files.damage() == null) {
            if (ids.size() > 1) {
                throw new IdentityFile(settings.directory(), fatal).missing();
            }
            files.cluster.bootstrap(List.of(settings.self()));
        }
        if (!ids.isEmpty() && !ids.contains(self)) {
            LOG.atWarn()
                    .addKeyValue("id", self)
                    .addKeyValue("configuration", ids)
                    .log("this server is not in its own Raft configuration and waits for a leader to add it; if its"
                            + " node-id file was lost, stop it and write its old ID into that file");
        }
    }
}
