package dev.praetor.server.recovery;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.Intentions;
import dev.praetor.state.config.FindIntentions;
import dev.praetor.state.peering.Exports;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The check of {@code doctor} for exported mesh services that only a local wildcard closes to a peer. Pure. */
final class ExportCheck {

    private static final int MAX_NAMED = 5;

    private record Export(String service, String peer) {}

    private ExportCheck() {}

    /** For a mesh that allows by default. Names only the exports and intentions that the caller may read. */
    static Optional<Observation> of(StateReader state, String datacenter, Authorizer caller) {
        List<Export> found = new ArrayList<>();
        for (String peer : Exports.consumers(state).values().stream()
                .flatMap(Collection::stream)
                .collect(Collectors.toCollection(TreeSet::new))) {
            Exports.chains(state, peer, datacenter).values().stream()
                    .flatMap(chain -> Exports.targets(chain).stream())
                    .filter(target -> target.peer().isEmpty())
                    .map(target -> new Export(target.service(), peer))
                    .distinct()
                    .filter(export -> isClosed(FindIntentions.toDestination(state, export.service()), peer))
                    .forEach(found::add);
        }
        if (found.isEmpty()) {
            return Optional.empty();
        }
        String names = found.stream()
                .filter(export -> caller.allows(Resource.MESH, Access.READ, "")
                        && caller.allows(Resource.INTENTION, Access.READ, export.service()))
                .limit(MAX_NAMED)
                .map(export -> export.service() + " to " + export.peer())
                .collect(Collectors.joining(", "));
        return Optional.of(Problem.EXPORT_DENIED.observed(
                "An intention with the source * restricts exported services, and none admits the peer, " + found.size()
                        + " in all: " + (names.isEmpty() ? "their names require mesh:read and service:read" : names)));
    }

    private static boolean isClosed(List<Intention> intentions, String peer) {
        return intentions.stream()
                        .anyMatch(each -> each.sourcePeer().isEmpty()
                                && each.sourceName().equals(Intentions.ALL)
                                && !Intentions.admitsConnection(each.action(), each.permissions(), each.jwt()))
                && intentions.stream()
                        .filter(each -> each.sourcePeer().equals(peer))
                        .allMatch(each -> each.action().equals(Intention.DENY)
                                && !each.sourceName().equals(Intentions.ALL));
    }
}
