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
        change(now -> now.enabled(true)
                .running(true)
                .sourceDatacenter(settings.name())
                .replicationType(settings.replicatesTokens() ? "tokens" : "policies"));
    }

    @Override
    public void stop() {
        change(now -> now.enabled(false).running(false));
    }

    private void change(UnaryOperator<ACLReplicationStatusBuilder> by) {
        status = by.apply(ACLReplicationStatusBuilder.from(status)).build();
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

    private RoundObserver observer(BiFunction<ACLReplicationStatusBuilder, Long, ACLReplicationStatusBuilder> put) {
        return new RoundObserver() {
            @Override
            public void succeeded(long index) {
                change(now -> put.apply(now, index).lastSuccess(seconds()));
            }

            @Override
            public void failed(String cause) {
                change(now -> now.lastError(seconds()).lastErrorMessage(cause));
            }
        };
    }

    private Instant seconds() {
        return Instant.ofEpochMilli(clock.wallMillis()).truncatedTo(ChronoUnit.SECONDS);
    }
}
