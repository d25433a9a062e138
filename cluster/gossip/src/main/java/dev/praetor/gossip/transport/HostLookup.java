package dev.praetor.gossip.transport;

import dev.praetor.base.go.GoHosts;
import dev.praetor.gossip.swim.Transport.Resolved;
import java.net.UnknownHostException;
import java.util.List;

/** Resolves host names with the system resolver. Blocks. */
final class HostLookup {

    private HostLookup() {}

    static Resolved resolve(String host) {
        try {
            return new Resolved(List.of(GoHosts.lookup(host)), "");
        } catch (UnknownHostException cause) {
            return new Resolved(List.of(), String.valueOf(cause.getMessage()));
        }
    }
}
