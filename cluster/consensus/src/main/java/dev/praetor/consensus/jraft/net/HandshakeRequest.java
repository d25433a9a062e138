package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The first frame on a connection, sent by the dialer. It identifies both ends, so that neither a server that took over
 * an address nor a server from another cluster is mistaken for a member.
 *
 * @param version the protocol version
 * @param lane the purpose of the connection
 * @param cluster the sender's cluster claim
 * @param datacenter the sender's datacenter
 * @param from the sender's node ID
 * @param to the intended recipient's node ID
 */
record HandshakeRequest(
        int version, Lane lane, ClusterIdentity.Claim cluster, String datacenter, String from, String to) {

    /** The protocol version of this release. */
    static final int VERSION = 1;

    /** The maximum size of a handshake frame. */
    static final int MAXIMUM_FRAME = 8192;

    private static final byte[] MAGIC = "praetor-raft".getBytes(StandardCharsets.US_ASCII);

    void write(ByteBuf out) {
        out.writeBytes(MAGIC).writeByte(version).writeByte(lane.number());
        Claims.write(cluster, out);
        Strings.write(datacenter, out);
        Strings.write(from, out);
        Strings.write(to, out);
    }

    /**
     * @throws MalformedFrameException if the frame is not a valid handshake request
     */
    static HandshakeRequest read(ByteBuf in) {
        if (in.readableBytes() < MAGIC.length + 2) {
            throw new MalformedFrameException("invalid handshake");
        }
        byte[] magic = new byte[MAGIC.length];
        in.readBytes(magic);
        if (!Arrays.equals(magic, MAGIC)) {
            throw new MalformedFrameException("invalid handshake");
        }
        int version = in.readUnsignedByte();
        Lane lane = Lane.of(in.readUnsignedByte());
        return new HandshakeRequest(
                version, lane, Claims.read(in), Strings.read(in), Strings.read(in), Strings.read(in));
    }
}
