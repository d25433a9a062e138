package dev.praetor.rpc;

import org.jspecify.annotations.Nullable;

/**
 * The protocol of a server port connection, selected by its first byte or its TLS ALPN name (wire-rpc.md section 1).
 */
public enum PortProtocol {
    /** Go's net/rpc directly on the connection. */
    SINGLE(0, "consul/rpc-single"),
    /** Praetor's Raft transport. */
    RAFT(1, "consul/raft"),
    /** Yamux, with net/rpc on each stream. */
    MULTIPLEX(4, "consul/rpc-multi"),
    /** A single snapshot save or restore. */
    SNAPSHOT(5, "consul/rpc-snapshot"),
    /** Net/rpc over TLS without a client certificate, for agents that do not have one yet. It has no ALPN name. */
    INSECURE(7, ""),
    /** HTTP/2 with prior knowledge. */
    GRPC(8, "consul/rpc-grpc"),
    /** Also gRPC. */
    RAFT_FORWARDING(9, "consul/raft-forwarding"),
    /** WAN gossip packets through a mesh gateway. It has no first byte. */
    WAN_GOSSIP_PACKETS(-1, "consul/wan-gossip/packet"),
    /** One WAN gossip stream through a mesh gateway. It has no first byte. */
    WAN_GOSSIP_STREAM(-2, "consul/wan-gossip/stream");

    /** The first byte that selects TLS. The protocol's own byte follows inside TLS. */
    public static final int TLS = 3;

    private final int code;
    private final String alpn;

    PortProtocol(int code, String alpn) {
        this.code = code;
        this.alpn = alpn;
    }

    /** Returns the protocol's first byte, or a negative number if it has none. */
    public int code() {
        return code;
    }

    /** Returns the ALPN name for native TLS, or an empty string if there is none. */
    public String alpn() {
        return alpn;
    }

    /** Returns the protocol for a first byte, or null for {@link #TLS} and unsupported bytes. */
    public static @Nullable PortProtocol of(int code) {
        for (PortProtocol each : values()) {
            if (each.code == code) {
                return each;
            }
        }
        return null;
    }

    /** Returns the protocol for an ALPN name, or null if it is unknown. */
    public static @Nullable PortProtocol ofAlpn(String name) {
        for (PortProtocol each : values()) {
            if (!each.alpn.isEmpty() && each.alpn.equals(name)) {
                return each;
            }
        }
        return null;
    }
}
