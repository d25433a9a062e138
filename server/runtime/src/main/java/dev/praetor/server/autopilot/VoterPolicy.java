package dev.praetor.server.autopilot;

import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.recovery.Quorum;
import dev.praetor.server.autopilot.AutopilotOverview.Server;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which servers vote. Pure.
 *
 * <p>Without redundancy zones, every server except the read replicas votes. With them, each zone has one voter, a
 * server without a zone counts as a zone of its own, and further servers are promoted until there are three voters. The
 * configuration changes one server at a time, and promotions come before demotions.
 */
final class VoterPolicy {
    /** How long a voter may be unhealthy before a non-voter replaces it. */
    static final Duration REPLACEMENT_DELAY = Duration.ofSeconds(10);

    private static final int MIN_VOTERS = 3;

    /** Current voters come first, so that the selection is stable and never drops the leader. */
    private static final Comparator<Server> PREFERENCE = Comparator.comparing((Server server) -> !server.isLeader())
            .thenComparing(server -> !server.isVoter())
            .thenComparing(server -> !server.healthy())
            .thenComparing(server -> server.known().name())
            .thenComparing(server -> server.known().id());

    private final AutopilotOverview overview;
    private final AutopilotConfig config;
    private final Instant now;
    private final List<Server> peers;

    /** A promotion or demotion. */
    record Change(KnownServer server, boolean promote) {}

    private VoterPolicy(AutopilotOverview overview, AutopilotConfig config, Instant now) {
        this.overview = overview;
        this.config = config;
        this.now = now;
        peers = overview.servers().values().stream()
                .filter(Server::isPeer)
                .sorted(PREFERENCE)
                .toList();
    }

    /** Returns the next change to the Raft configuration, or null if none is due. */
    static @Nullable Change next(AutopilotOverview overview, AutopilotConfig config, Instant now) {
        return new VoterPolicy(overview, config, now).next();
    }

    private @Nullable Change next() {
        List<KnownServer> stable = AutopilotDecisions.promotions(overview, config, now);
        if (!overview.hasZones()) {
            return stable.isEmpty() ? demoteReplica() : new Change(stable.getFirst(), true);
        }
        List<Server> eligible =
                peers.stream().filter(server -> !server.known().readReplica()).toList();
        long zones =
                eligible.stream().map(VoterPolicy::failureDomain).distinct().count();
        // A negative minimum is an unsigned value above any cluster size.
        long target =
                Math.max(Math.max(MIN_VOTERS, zones), config.minQuorum() < 0 ? Long.MAX_VALUE : config.minQuorum());
        // An election makes every server briefly unhealthy, so a replacement does not wait for stabilization.
        boolean urgent = eligible.stream()
                                .filter(server -> server.isVoter() && !hasFailed(server))
                                .count()
                        < target
                && eligible.stream().anyMatch(server -> server.isVoter() && hasFailed(server));
        List<Server> usable = eligible.stream()
                .filter(server -> server.isVoter()
                        ? !hasFailed(server)
                        : stable.contains(server.known()) || (urgent && server.healthy()))
                .toList();
        List<Server> selected = select(usable, target);
        for (Server server : selected) {
            if (!server.isVoter()) {
                return new Change(server.known(), true);
            }
        }
        List<Server> voters = eligible.stream().filter(Server::isVoter).toList();
        if (voters.size() <= target) {
            return demoteReplica();
        }
        return demoteOneOf(voters.stream().filter(server -> !selected.contains(server)));
    }

    /** Selects one server in each zone, and then more from the zones with the fewest. */
    private static List<Server> select(List<Server> usable, long target) {
        List<Server> selected = new ArrayList<>();
        List<Server> remaining = new ArrayList<>(usable);
        Map<String, Integer> counts = new HashMap<>();
        while (selected.size() < target && !remaining.isEmpty()) {
            Server best = Collections.min(
                    remaining,
                    Comparator.comparing((Server server) -> counts.getOrDefault(failureDomain(server), 0))
                            .thenComparing(PREFERENCE));
            remaining.remove(best);
            selected.add(best);
            counts.merge(failureDomain(best), 1, Integer::sum);
        }
        return selected;
    }

    private static String failureDomain(Server server) {
        KnownServer known = server.known();
        return known.zone().isEmpty() ? "server " + known.id() : "zone " + known.zone();
    }

    private boolean hasFailed(Server server) {
        return !server.healthy()
                && !server.isLeader()
                && Duration.between(server.stableSince(), now).compareTo(REPLACEMENT_DELAY) >= 0;
    }

    /** A voter becomes a read replica when it restarts with that setting. */
    private @Nullable Change demoteReplica() {
        return demoteOneOf(peers.stream()
                .filter(server -> server.isVoter() && server.known().readReplica()));
    }

    /** Demotes an unhealthy server if there is one, and a healthy server only while all voters are healthy. */
    private @Nullable Change demoteOneOf(Stream<Server> surplus) {
        List<Server> voters = peers.stream().filter(Server::isVoter).toList();
        boolean allHealthy = voters.stream().allMatch(Server::healthy);
        return surplus.filter(server -> allHealthy || !server.healthy())
                .filter(server -> Quorum.of(overview.voters())
                        .allowsRemovalOf(server.known().id(), overview.working()))
                .max(PREFERENCE)
                .map(server -> new Change(server.known(), false))
                .orElse(null);
    }
}
