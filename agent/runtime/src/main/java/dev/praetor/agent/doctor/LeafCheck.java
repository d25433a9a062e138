package dev.praetor.agent.doctor;

import dev.praetor.mesh.leaf.LeafKey;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code doctor} check for the mesh CA's leaf certificates that this agent fails to renew. Pure. */
final class LeafCheck {
    private LeafCheck() {}

    /** Omits the services that the caller may not read. */
    static List<Observation> of(List<LeafKey> failing, Permissions caller) {
        String names = failing.stream()
                .flatMap(key -> switch (key.kind()) {
                    case AGENT -> Stream.of("this agent");
                    case MESH_GATEWAY -> Stream.of("the mesh gateway");
                    case SERVICE ->
                        Stream.of(key.name()).filter(name -> caller.allows(Resource.SERVICE, Access.READ, name));
                })
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? List.of()
                : List.of(Problem.RENEWAL_FAILING.observed("The leaf certificate cannot be renewed for " + names));
    }
}
