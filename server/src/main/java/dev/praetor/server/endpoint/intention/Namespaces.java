package dev.praetor.server.endpoint.intention;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.intention.Intention;
import dev.praetor.protocol.RpcException;

/** Rejects namespaces and partitions, which are Consul Enterprise features. An empty name means the default. */
final class Namespaces {

    private Namespaces() {}

    /**
     * Requires the default namespace.
     *
     * @param place the field name, for the error message
     */
    static void require(String place, String namespace) {
        require(place, namespace, "Namespaces");
    }

    /** Requires the default partition. */
    static void requirePartition(String place, String partition) {
        require(place, partition, "Partitions");
    }

    private static void require(String place, String name, String feature) {
        if (!name.isEmpty() && !name.equals(Intention.DEFAULT_NAMESPACE)) {
            throw new RpcException("Invalid " + place + " " + GoQuote.quote(name) + ": " + feature
                    + " is a Consul Enterprise feature");
        }
    }
}
