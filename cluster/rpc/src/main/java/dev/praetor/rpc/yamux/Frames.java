package dev.praetor.rpc.yamux;

/**
 * Constants of the yamux frame header: version, type, flags, stream ID and length, in 12 big-endian bytes (wire-rpc.md
 * section 2).
 */
final class Frames {

    static final int HEADER = 12;
    static final int VERSION = 0;

    static final int DATA = 0;
    static final int WINDOW_UPDATE = 1;
    static final int PING = 2;
    static final int GO_AWAY = 3;

    static final int SYN = 1;
    static final int ACK = 2;
    static final int FIN = 4;
    static final int RST = 8;

    /** The initial window of a new stream, in each direction. */
    static final int INITIAL_WINDOW = 256 * 1024;

    /** The maximum payload of an outbound frame, so that streams share the connection fairly. */
    static final int MAX_DATA = 64 * 1024;

    private Frames() {}
}
