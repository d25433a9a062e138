package dev.praetor.server.replication;

import dev.praetor.base.time.Clock;
import dev.praetor.model.acl.ACLReplicationStatus;
import dev.praetor.model.acl.ACLReplicationStatusBuilder;
import dev.praetor.model.acl.ACLReplicationStatusCodec;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.settings.PrimarySettings;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The status of ACL replication on this server (http-api.md row 4). Written on the leader's executor and read by any
 * thread.
 */
public final class AclReplicationTracker implements LeaderTask {

    private final PrimarySettings settings;
    private final Clock clock;
    private volatile ACLReplicationStatus status = ACLReplicationStatusCodec.ZERO;

    public AclReplicationTracker(PrimarySettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /** Returns the current status, which is all zeros if replication has never run. */
    public ACLReplicationStatus status() {
        return status;
    }

    @Override
    public void start(long term) {
        change(builder -> builder.enabled(true)
                .running(true)
                .sourceDatacenter(settings.name())
                .replicationType(settings.replicatesTokens() ? "tokens" : "policies"));
    }

    @Override
    public void stop() {
        change(builder -> builder.enabled(false).running(false));
    }

    private void change(UnaryOperator<ACLReplicationStatusBuilder> update) {
        status = update.apply(ACLReplicationStatusBuilder.from(status)).build();
    }

    boolean hasPoliciesAndRoles() {
        ACLReplicationStatus current = status;
        return current.replicatedIndex() != 0 && current.replicatedRoleIndex() != 0;
    }

    RoundObserver ofPolicies() {
        return observer(ACLReplicationStatusBuilder::replicatedIndex);
    }

    RoundObserver ofRoles() {
        return observer(ACLReplicationStatusBuilder::replicatedRoleIndex);
    }

    RoundObserver ofTokens() {
        return observer(ACLReplicationStatusBuilder::replicatedTokenIndex);
    }

    private RoundObserver observer(
            BiFunction<ACLReplicationStatusBuilder, Long, ACLReplicationStatusBuilder> setIndex) {
        return new RoundObserver() {
            @Override
            public void succeeded(long index) {
                change(builder -> setIndex.apply(builder, index).lastSuccess(nowInSeconds()));
            }

            @Override
            public void failed(String cause) {
                change(builder -> builder.lastError(nowInSeconds()).lastErrorMessage(cause));
            }
        };
    }

    private Instant nowInSeconds() {
        return Instant.ofEpochMilli(clock.wallMillis()).truncatedTo(ChronoUnit.SECONDS);
    }
}
