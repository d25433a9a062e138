package dev.praetor.server.endpoint.acl;

import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBootstrapRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.server.auth.BuiltinPolicies;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.ApplyBootstrap;
import dev.praetor.state.acl.Builtin;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.modules.MessageType;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initializes ACLs by creating the built-in policies, the anonymous token and the initial management token if they are
 * missing.
 */
public final class AclInitializer implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final Consensus consensus;
    private final LeaderWrites writes;
    private final AclSettings settings;
    private final Clock clock;

    public AclInitializer(Consensus consensus, AclSettings settings, Clock clock) {
        this.consensus = consensus;
        this.writes = new LeaderWrites(consensus);
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public void start(long term) {
        if (!settings.enabled()) {
            return;
        }
        LOG.info("initializing acls");
        StateSnapshot state = consensus.snapshot();
        List<ACLPolicy> policies = BuiltinPolicies.missing(state);
        if (!policies.isEmpty()) {
            write(term, MessageType.ACL_POLICY_SET, new ACLPolicyBatchSetRequest(policies));
        }
        if (state.table(AclTables.TOKENS).rows().get(AclTables.key(Builtin.ANONYMOUS_ACCESSOR)) == null) {
            write(
                    term,
                    MessageType.ACL_TOKEN_SET,
                    tokens(new ACLTokenBuilder()
                            .accessorId(Builtin.ANONYMOUS_ACCESSOR)
                            .secretId(Builtin.ANONYMOUS_SECRET)
                            .description("Anonymous Token")));
        }
        boolean bootstrapped = ApplyBootstrap.resetIndex(state) != 0;
        String seed = bootstrapped ? "" : settings.seedToken().get();
        createManagementToken(term, state, seed, true);
        if (!settings.initialManagement().equals(seed)) {
            createManagementToken(term, state, settings.initialManagement(), !bootstrapped && seed.isEmpty());
        }
    }

    /** Returns whether a leader has already initialized ACLs, so that the initial tokens exist. */
    public static boolean isInitialized(StateSnapshot state, AclSettings settings) {
        return settings.initialManagement().isEmpty()
                        && settings.seedToken().get().isEmpty()
                ? state.table(AclTables.TOKENS).rows().get(AclTables.key(Builtin.ANONYMOUS_ACCESSOR)) != null
                : ApplyBootstrap.resetIndex(state) != 0;
    }

    private void createManagementToken(long term, StateSnapshot state, String secret, boolean first) {
        if (secret.isEmpty()
                || state.table(AclTables.TOKENS)
                                .rows(AclTables.TOKENS_BY_SECRET)
                                .get(AclTables.secretKey(secret))
                        != null) {
            return;
        }
        ACLTokenBuilder token = new ACLTokenBuilder()
                .accessorId(UUID.randomUUID().toString())
                .secretId(secret)
                .description("Initial Management Token")
                .policies(List.of(new ACLLink(Builtin.MANAGEMENT.id(), Builtin.MANAGEMENT.name())));
        // The first management token also completes the ACL bootstrap, which is otherwise open to anyone.
        if (first) {
            write(term, MessageType.ACL_BOOTSTRAP, new ACLTokenBootstrapRequest(buildToken(token), 0));
        } else {
            write(term, MessageType.ACL_TOKEN_SET, tokens(token));
        }
    }

    private ACLTokenBatchSetRequest tokens(ACLTokenBuilder token) {
        return ACLTokenBatchSetRequest.of(buildToken(token));
    }

    private ACLToken buildToken(ACLTokenBuilder token) {
        return ContentHash.with(
                token.createTime(Instant.ofEpochMilli(clock.wallMillis())).build());
    }

    private void write(long term, CommandType type, Record request) {
        writes.write(term, type, request, LOG, "failed to initialize acls", applied -> {});
    }

    @Override
    public void stop() {
        // Nothing to stop.
    }
}
