package dev.praetor.gossip.coordinate;

import dev.praetor.model.catalog.Coord;
import dev.praetor.model.catalog.CoordCodec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;

/** Encodes a coordinate as the payload of a ping ack: a version byte, then msgpack (wire-gossip.md section 8). */
public final class CoordinateEncoding {

    private static final int VERSION = 1;

    private CoordinateEncoding() {}

    public static byte[] encode(Coord coord) {
        MsgpackWriter out = new MsgpackWriter(128);
        out.rawByte(VERSION);
        CoordCodec.INSTANCE.writeMsgpack(coord, out);
        return out.toByteArray();
    }

    /**
     * Decodes a coordinate.
     *
     * @throws MsgpackException if the input is malformed or has an unsupported version
     */
    public static Coord decode(byte[] encoded) {
        if (encoded.length == 0) {
            throw new MsgpackException("no coordinate");
        }
        if (encoded[0] != VERSION) {
            throw new MsgpackException("Unsupported ping version: " + encoded[0]);
        }
        return MsgpackReader.bounded(encoded, 1, encoded.length).value(CoordCodec.INSTANCE, CoordCodec.ZERO);
    }
}
