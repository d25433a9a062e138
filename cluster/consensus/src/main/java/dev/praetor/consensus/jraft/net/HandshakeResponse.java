package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import io.netty.buffer.ByteBuf;

/**
 * The response to a {@link HandshakeRequest}.
 *
 * @param rejection the reason the connection is rejected, or empty if it is accepted
 * @param version the responder's protocol version
 * @param cluster the responder's cluster claim
 * @param datacenter the responder's datacenter
 * @param id the responder's node ID
 */
record HandshakeResponse(String rejection, int version, ClusterIdentity.Claim cluster, String datacenter, String id) {

    void write(ByteBuf out) {
        out.writeByte(version);
        Strings.write(rejection, out);
        Claims.write(cluster, out);
        Strings.write(datacenter, out);
        Strings.write(id, out);
    }

    /**
     * @throws MalformedFrameException if the frame is not a valid response
     */
    static HandshakeResponse read(ByteBuf in) {
        if (!in.isReadable()) {
            throw new MalformedFrameException("empty handshake response");
        }
        int version = in.readUnsignedByte();
        return new HandshakeResponse(Strings.read(in), version, Claims.read(in), Strings.read(in), Strings.read(in));
    }
}
