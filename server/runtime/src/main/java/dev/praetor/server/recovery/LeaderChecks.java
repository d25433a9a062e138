package dev.praetor.server.recovery;

import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.server.ca.CaExpiry;
import dev.praetor.server.module.ServerContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The checks of {@code doctor} for leader tasks, replication and the mesh CA, whose state only the leader knows. Stateless. */
final class LeaderChecks {
    private LeaderChecks() {}

    /** Returns nothing on a follower. */
    static List<Observation> of(ServerContext context, Authorizer authorizer) {
        List<Observation> found = new ArrayList<>();
        Map<String, String> kindsByError = new LinkedHashMap<>();
        context.replication()
                .failures()
                .current()
                .forEach((kind, error) -> kindsByError.merge(error, kind, (first, next) -> first + ", " + next));
        if (!kindsByError.isEmpty()) {
            found.add(Problem.REPLICATION_STOPPED.observed("Replication has stopped, so changes in "
                    + context.settings().primary().name() + " may not apply here, including revocations: "
                    + kindsByError.entrySet().stream()
                            .map(each -> each.getValue() + " (" + each.getKey() + ")")
                            .collect(Collectors.joining("; "))));
        }
        FailingEntriesCheck.of(context.failingEntries().lasting(), authorizer).ifPresent(found::add);
        CaExpiry expiry = context.meshCa().expiry();
        String error = context.meshCa().error();
        if (error != null) {
            found.add(Problem.MESH_CA_FAILING.observed((expiry == null
                            ? "The mesh CA cannot initialize"
                            : "The mesh CA cannot renew its signing certificate, which expires at " + expiry.signing())
                    + " (" + error + ")"));
        }
        if (expiry != null && expiry.rootLevel() != null) {
            found.add(Problem.MESH_ROOT_EXPIRING.observed(
                    "The mesh CA's root certificate is valid only until " + expiry.root()));
        }
        return found;
    }
}
