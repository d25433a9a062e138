package dev.praetor.agent.join;

import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.join.DnsPolicy;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.ApplyBootstrap;
import dev.praetor.state.join.JoinTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Deletes the files that {@code init} left for the first server, once their contents are in the Raft log. */
record FirstStartCleanup(EnrolledAgent agent, CredentialFiles files) implements Routine {

    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration FINISHED = Duration.ofDays(1);

    @Override
    public Duration runOnce() throws IOException {
        Consensus consensus = agent.consensus().get();
        if (consensus == null) {
            return INTERVAL;
        }
        StateSnapshot state = consensus.snapshot();
        // The seed also holds the management token.
        if (files.hasSeed() && JoinTables.authority(state) != null && ApplyBootstrap.resetIndex(state) != 0) {
            files.deleteSeed();
        }
        Path dnsRequest = new MembershipFiles(files.directory()).dnsRequest();
        if (Files.exists(dnsRequest) && hasDnsPolicy(state)) {
            DurableFile.delete(dnsRequest);
        }
        return files.hasSeed() || Files.exists(dnsRequest) ? INTERVAL : FINISHED;
    }

    private static boolean hasDnsPolicy(StateSnapshot state) {
        return state.table(AclTables.POLICIES).rows(AclTables.POLICIES_BY_NAME).get(AclTables.key(DnsPolicy.NAME))
                != null;
    }
}
