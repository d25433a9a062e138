package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/** Encodes a member's cluster claim in the handshake: the cluster ID, a one-byte count, and that many node IDs. */
final class Claims {

    private static final int MAX_BOOTSTRAP_VOTERS = 100;

    private Claims() {}

    static void write(ClusterIdentity.Claim claim, ByteBuf out) {
        Strings.write(claim.name(), out);
        List<String> beginners = claim.founders();
        // A longer list is not sent, so each server must be configured with it.
        boolean fits = beginners.size() <= MAX_BOOTSTRAP_VOTERS;
        out.writeByte(fits ? beginners.size() : 0);
        if (fits) {
            beginners.forEach(id -> Strings.write(id, out));
        }
    }

    static ClusterIdentity.Claim read(ByteBuf in) {
        String name = Strings.read(in);
        if (!in.isReadable()) {
            throw new MalformedFrameException("truncated handshake");
        }
        int count = in.readUnsignedByte();
        List<String> beginners = new ArrayList<>();
        for (int read = 0; read < count; read++) {
            beginners.add(Strings.read(in));
        }
        return new ClusterIdentity.Claim(name, beginners);
    }
}
