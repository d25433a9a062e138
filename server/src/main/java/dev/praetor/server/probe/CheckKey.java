package dev.praetor.server.probe;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.state.table.Names;

/** Identifies a check in the catalog. Both names are lowercased, as in the tables' keys. */
record CheckKey(String node, String checkId) {

    CheckKey {
        node = Names.lower(node);
        checkId = Names.lower(checkId);
    }

    static CheckKey of(HealthCheck check) {
        return new CheckKey(check.node(), check.checkId());
    }

    /** Returns a server's rendezvous hash for this check. Every leader computes the same value. */
    long weight(String serverId) {
        return mix(mix(mix(serverId.hashCode()) + node.hashCode()) + checkId.hashCode());
    }

    /** The SplitMix64 finalizer. */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
