package dev.praetor.model.central;

import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.wire.GoStruct;

/** A service in this cluster, or in a peer if {@code peer} is set. */
@GoStruct("PeeredServiceName")
public record PeeredServiceName(ServiceName serviceName, String peer) {

    public static PeeredServiceName of(String name, String peer) {
        return new PeeredServiceName(new ServiceName(name), peer);
    }
}
