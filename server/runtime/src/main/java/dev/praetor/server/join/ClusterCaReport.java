package dev.praetor.server.join;

import dev.praetor.base.pki.Certificate;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.ClusterCaStatus;
import dev.praetor.model.join.PendingNode;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.join.RotationTables;
import dev.praetor.state.table.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Describes the cluster CA for the API and for {@code doctor}. Stateless. */
public final class ClusterCaReport {
    private static final Duration WARNING_PERIOD = Duration.ofDays(90);
    private static final Duration FAILURE_PERIOD = Duration.ofDays(7);

    private ClusterCaReport() {}

    public static ClusterCaStatus status(StateReader state, Collection<Member> members) {
        Set<String> alive = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        members.stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .forEach(member -> alive.add(member.name()));
        CaRotation rotation = RotationTables.rotation(state);
        return new ClusterCaStatus(
                rotation == null ? CaRotation.DONE : rotation.phase(),
                NodeCertificates.trusted(state).stream().map(Certificate::pem).toList(),
                RotationTables.pending(state).stream()
                        .map(node -> new PendingNode(node.name(), alive.contains(node.name())))
                        .toList());
    }

    /** Reports an unfinished rotation and a CA that expires soon. */
    public static List<Observation> findings(StateReader state, Collection<Member> members, Instant now) {
        if (JoinTables.authority(state) == null) {
            return List.of();
        }
        List<Observation> findings = new ArrayList<>();
        ClusterCaStatus status = status(state, members);
        if (!status.isDone()) {
            findings.add(Problem.CA_ROTATION_UNFINISHED.observed(
                    "The cluster CA rotation is unfinished: phase " + status.phase() + " is waiting for "
                            + status.waitingFor(),
                    status.absent()));
        }
        // The oldest trusted CA may still have certificates in use.
        Instant expiry = NodeCertificates.trusted(state).getLast().notAfter();
        if (now.isAfter(expiry)) {
            findings.add(Problem.CA_EXPIRED.observed("The cluster CA expired at " + expiry));
        } else if (now.plus(WARNING_PERIOD).isAfter(expiry)) {
            Problem problem =
                    now.plus(FAILURE_PERIOD).isAfter(expiry) ? Problem.CA_EXPIRY_IMMINENT : Problem.CA_EXPIRING;
            findings.add(problem.observed(
                    "The cluster CA is valid only until " + expiry + "; agents cannot connect after that"));
        }
        return List.copyOf(findings);
    }
}
