package dev.praetor.server.endpoint.join;

import dev.praetor.base.time.Clock;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.join.CaRotationCommand;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.ClusterSeed;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.server.auth.NodeTokens;
import dev.praetor.server.leader.PollingTask;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.join.RotationTables;
import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Creates the cluster CA, advances its rotations and updates its settings. Owned by the leader's executor. */
final class ClusterCaManager implements PollingTask.Planner {

    private final UnaryOperator<Duration> certTtl;
    private final Clock clock;

    /** Dropped once the CA exists, because it holds the management token and a key that a rotation may retire. */
    private @Nullable ClusterSeed seed;

    ClusterCaManager(LocalEnrollment local, Clock clock) {
        this.certTtl = local.certTtl();
        this.clock = clock;
        this.seed = local.seed();
    }

    @Override
    public @Nullable Command next(StateSnapshot state) {
        ClusterAuthority authority = JoinTables.authority(state);
        if (authority == null) {
            return seed == null ? null : importSeed(seed);
        }
        seed = null;
        if (RotationTables.inProgress(state) && RotationTables.pending(state).isEmpty()) {
            return new Command(JoinStateModule.CA_ROTATION, CaRotationCommand.advance(RotationTables.step(state)));
        }
        Duration configured = certTtl.apply(authority.certTtl());
        return configured.equals(authority.certTtl())
                ? null
                : new Command(JoinStateModule.ENROLLMENT, EnrollmentCommand.configure(configured));
    }

    private Command importSeed(ClusterSeed seed) {
        ACLToken token =
                NodeTokens.create(seed.node(), seed.authority().datacenter(), Instant.ofEpochMilli(clock.wallMillis()));
        return new Command(JoinStateModule.ENROLLMENT, EnrollmentCommand.init(seed.authority(), seed.node(), token));
    }
}
