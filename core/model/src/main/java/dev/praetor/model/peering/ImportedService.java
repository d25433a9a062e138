package dev.praetor.model.peering;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All instances of a service that a peer exports, each with its own copy of its node.
 *
 * @param instances sorted by node and ID; every one has a node and a service
 */
@GoStruct("ImportedService")
public record ImportedService(
        String peer,
        String name,
        @Nullable List<CheckServiceNode> instances,
        @Unsigned long modifyIndex) {

    /** The suffix of the name under which a service's mesh endpoints are exported. */
    public static final String PROXY_SUFFIX = "-sidecar-proxy";

    public List<CheckServiceNode> all() {
        return instances == null ? List.of() : instances;
    }

    /** Returns the service whose mesh endpoints have this name, or the name itself. */
    public static String destination(String name) {
        return name.endsWith(PROXY_SUFFIX) ? name.substring(0, name.length() - PROXY_SUFFIX.length()) : name;
    }
}
