package dev.praetor.server.agentless;

import dev.praetor.state.table.Names;

/** Identifies a tracked check, ignoring case. */
record CheckKey(String node, String id) {
    CheckKey {
        node = Names.lower(node);
        id = Names.lower(id);
    }
}
