package dev.praetor.mesh.source;

import dev.praetor.model.catalog.ExposePath;
import dev.praetor.model.catalog.NodeService;
import java.util.List;

/**
 * A proxy's registration.
 *
 * @param service with central configuration merged
 * @param token the token that registered the proxy with this agent; empty if there is none
 * @param checkPaths the checks that this agent runs through the proxy
 */
public record Registration(NodeService service, String token, List<ExposePath> checkPaths) {

    /** Returns the service whose identity a proxy assumes: a sidecar's destination, or a gateway's own name. */
    public static String identityOf(NodeService proxy) {
        return proxy.kind().equals("connect-proxy") ? proxy.proxy().destinationServiceName() : proxy.service();
    }

    public String identity() {
        return identityOf(service);
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "Registration[" + service.id() + "]";
    }
}
