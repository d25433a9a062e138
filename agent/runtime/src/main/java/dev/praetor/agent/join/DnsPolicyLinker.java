package dev.praetor.agent.join;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.join.DnsPolicy;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclStateModule;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.command.Command;
import dev.praetor.state.join.JoinTables;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** On the leader, links the {@link DnsPolicy} to the tokens of enrolled nodes. Owned by one thread. */
final class DnsPolicyLinker implements Routine {

    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final int MAX_BATCH_SIZE = 256;

    private final EnrolledAgent agent;
    private final MembershipFiles files;
    private long checkedIndex;

    DnsPolicyLinker(EnrolledAgent agent, MembershipFiles files) {
        this.agent = agent;
        this.files = files;
    }

    @Override
    public Duration runOnce() throws IOException, InterruptedException {
        Consensus consensus = agent.consensus().get();
        if (consensus == null || !consensus.leadership().leading()) {
            return INTERVAL;
        }
        StateSnapshot state = consensus.snapshot();
        ACLPolicy policy =
                state.table(AclTables.POLICIES).rows(AclTables.POLICIES_BY_NAME).get(AclTables.key(DnsPolicy.NAME));
        if (Files.exists(files.dnsRequest())) {
            if (policy == null) {
                ACLPolicy created =
                        ContentHash.with(DnsPolicy.create(UUID.randomUUID().toString()));
                apply(
                        consensus,
                        new Command(AclStateModule.ACL_POLICY_SET, new ACLPolicyBatchSetRequest(List.of(created))));
            }
            DurableFile.delete(files.dnsRequest());
            return Duration.ZERO;
        }
        long index = Math.max(
                state.table(AclTables.TOKENS).lastChange(),
                state.table(AclTables.POLICIES).lastChange());
        if (policy == null || index == checkedIndex) {
            return INTERVAL;
        }
        List<ACLToken> updated = state.table(JoinTables.NODES).rows().prefix(new byte[0]).toList().stream()
                .flatMap(node -> Stream.ofNullable(JoinTables.aclToken(state, node)))
                .filter(token -> links(token).noneMatch(link -> link.id().equals(policy.id())))
                .limit(MAX_BATCH_SIZE)
                .map(token -> withLink(state, token, policy))
                .toList();
        if (!updated.isEmpty()) {
            // Check-and-set, so that a token that was just changed or deleted is left for the next round.
            apply(
                    consensus,
                    new Command(
                            AclStateModule.ACL_TOKEN_SET,
                            new ACLTokenBatchSetRequest(updated, true, true, false, false)));
        }
        checkedIndex = index;
        return INTERVAL;
    }

    static Stream<ACLLink> links(ACLToken token) {
        return Stream.ofNullable(token.policies()).flatMap(List::stream);
    }

    private static ACLToken withLink(StateSnapshot state, ACLToken token, ACLPolicy policy) {
        Stream<ACLLink> existing = links(token)
                .filter(link -> state.table(AclTables.POLICIES).rows().get(AclTables.key(link.id())) != null);
        return ContentHash.with(ACLTokenBuilder.from(token)
                .policies(Stream.concat(existing, Stream.of(new ACLLink(policy.id(), policy.name())))
                        .toList())
                .build());
    }

    private static void apply(Consensus consensus, Command command) throws IOException, InterruptedException {
        String error =
                Submission.error(new Outcome.Success<>(Routine.await(consensus.apply(command, Consensus.ANY_TERM))));
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
    }
}
