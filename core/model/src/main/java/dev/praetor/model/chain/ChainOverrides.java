package dev.praetor.model.chain;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** An upstream's settings that take precedence over config entries. Empty and zero values override nothing. */
public record ChainOverrides(String meshGatewayMode, String protocol, Duration connectTimeout) {

    public static final ChainOverrides NONE = new ChainOverrides("", "", Duration.ZERO);

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final int HASH_DIGITS = 8;

    /** Returns the customization hash. It appears in Envoy's metric names, so it equals Consul's. */
    String hash() {
        long gateway = fnv("MeshGatewayConfig") ^ field("Mode", fnv(meshGatewayMode));
        long hash = fnv("")
                ^ field("OverrideMeshGateway", gateway)
                ^ field("OverrideProtocol", fnv(protocol))
                ^ field("OverrideConnectTimeout", fnv(FNV_OFFSET, connectTimeout.toNanos()));
        String digits = Long.toHexString(hash);
        return digits.substring(0, Math.min(HASH_DIGITS, digits.length()));
    }

    private static long field(String name, long valueHash) {
        return fnv(fnv(FNV_OFFSET, fnv(name)), valueHash);
    }

    private static long fnv(String text) {
        long hash = FNV_OFFSET;
        for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash * FNV_PRIME) ^ Byte.toUnsignedLong(next);
        }
        return hash;
    }

    /** Continues an FNV-1 hash with a little-endian number. */
    private static long fnv(long start, long number) {
        long hash = start;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            hash = (hash * FNV_PRIME) ^ ((number >>> shift) & 0xff);
        }
        return hash;
    }
}
