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
     * @param field the field name, for the error message
     */
    static void require(String field, String namespace) {
        require(field, namespace, "Namespaces");
    }

    /** Requires the default partition. */
    static void requirePartition(String field, String partition) {
        require(field, partition, "Partitions");
    }

    private static void require(String field, String name, String feature) {
        if (!name.isEmpty() && !name.equals(Intention.DEFAULT_NAMESPACE)) {
            throw new RpcException("Invalid " + field + " " + GoQuote.quote(name) + ": " + feature
                    + " is a Consul Enterprise feature");
        }
    }
}
