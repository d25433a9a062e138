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
        List<String> bootstrapVoters = claim.bootstrapVoters();
        // A longer list is not sent, so each server must be configured with it.
        boolean fits = bootstrapVoters.size() <= MAX_BOOTSTRAP_VOTERS;
        out.writeByte(fits ? bootstrapVoters.size() : 0);
        if (fits) {
            bootstrapVoters.forEach(id -> Strings.write(id, out));
        }
    }

    static ClusterIdentity.Claim read(ByteBuf in) {
        String name = Strings.read(in);
        if (!in.isReadable()) {
            throw new MalformedFrameException("truncated handshake");
        }
        int count = in.readUnsignedByte();
        List<String> bootstrapVoters = new ArrayList<>();
        for (int read = 0; read < count; read++) {
            bootstrapVoters.add(Strings.read(in));
        }
        return new ClusterIdentity.Claim(name, bootstrapVoters);
    }
}
