package dev.praetor.gossip.serf;

import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.slf4j.Logger;

/** Encodes member tags as memberlist node metadata (wire-gossip.md section 7). */
final class Tags {

    /** The maximum size of the encoded tags, in bytes. */
    static final int LIMIT = 512;

    static final String TOO_LONG = "Encoded length of tags exceeds limit of " + LIMIT + " bytes";

    private static final int MAGIC = 0xff;

    private Tags() {}

    /** Encodes tags deterministically, so that a restarted member does not look updated. */
    static byte[] encode(Map<String, String> tags) {
        MsgpackWriter out = new MsgpackWriter();
        out.rawByte(MAGIC);
        out.map(tags, Codecs.STRING);
        return out.toByteArray();
    }

    /** Decodes tags. Logs an error and returns no tags if they are malformed. */
    static Map<String, String> decode(byte[] meta, Logger log) {
        if (meta.length > LIMIT) {
            log.error("serf: Failed to decode tags: {}", TOO_LONG);
            return Map.of();
        }
        if (meta.length == 0 || (meta[0] & 0xff) != MAGIC) {
            return Map.of("role", new String(meta, StandardCharsets.UTF_8));
        }
        try {
            Map<String, String> tags =
                    MsgpackReader.bounded(meta, 1, meta.length).map(Codecs.STRING);
            return tags == null ? Map.of() : tags;
        } catch (MsgpackException damaged) {
            log.error("serf: Failed to decode tags: {}", damaged.getMessage());
            return Map.of();
        }
    }
}
