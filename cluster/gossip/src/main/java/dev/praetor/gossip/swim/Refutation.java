package dev.praetor.gossip.swim;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.codec.Alive;
import dev.praetor.gossip.codec.Messages;

/**
 * Refutes a claim about the local node by broadcasting an alive message with a higher incarnation (wire-gossip.md 4.9).
 * Confined to the pool's thread.
 */
final class Refutation {

    private final PoolContext context;

    Refutation(PoolContext context) {
        this.context = context;
    }

    void refute(long accused) {
        NodeRecord self = context.self();
        self.incarnation(context.nextIncarnation(accused));
        context.awareness.applyDelta(1);
        context.broadcasts.add(GoAddress.text(self.address().getAddress()), Messages.encode(current()), null);
    }

    /** Returns an alive message for the local node's current incarnation. */
    Alive current() {
        NodeRecord self = context.self();
        return new Alive(
                self.incarnation(),
                self.name,
                Addresses.bytes(self.address()),
                self.address().getPort(),
                self.meta(),
                self.versions());
    }
}
