package dev.praetor.server.endpoint.config;

import dev.praetor.model.config.EntryKind;
import dev.praetor.protocol.RpcException;

/** Parses the config entry kind of a request. */
final class Kinds {

    private Kinds() {}

    /**
     * @throws RpcException if the kind is unknown
     */
    static EntryKind require(String name) {
        EntryKind kind = EntryKind.of(name);
        if (kind == null) {
            throw new RpcException("invalid config entry kind: " + name);
        }
        return kind;
    }
}
