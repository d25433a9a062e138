package dev.praetor.agent.local;

import dev.praetor.model.catalog.ExposePath;
import dev.praetor.model.catalog.NodeService;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A local proxy or gateway, as the xDS server needs it.
 *
 * @param service with central configuration merged, if {@code complete}
 * @param token the token that it was registered with. Without one, the agent's default token for an API registration
 * @param checkPaths the paths of the service's HTTP and gRPC checks, if the proxy exposes them
 * @param complete false until central configuration has been read, unless it is disabled
 */
public record LocalProxy(NodeService service, String token, List<ExposePath> checkPaths, boolean complete) {

    /** Returns the proxy or gateway with an ID, if it is registered. */
    public static Optional<LocalProxy> of(LocalSnapshot snapshot, String id, String defaultToken) {
        LocalService local = snapshot.service(id);
        if (local == null || local.service().kind().isEmpty()) {
            return Optional.empty();
        }
        String exposed = ExposedCheck.exposedService(local);
        List<ExposePath> paths = exposed.isEmpty()
                ? List.of()
                : snapshot.checksOf(exposed).stream()
                        .filter(check -> check.check().exposedPort() != 0)
                        .flatMap(check -> Stream.ofNullable(ExposedCheck.path(check)))
                        .toList();
        String token = local.token().isEmpty() && local.origin() == Origin.API ? defaultToken : local.token();
        return Optional.of(
                new LocalProxy(local.service(), token, paths, local.central().isComplete()));
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "LocalProxy[" + service.id() + "]";
    }
}
