package dev.praetor.server.replication;

import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.ArrayList;
import java.util.List;

/** Splits lists into batches that each fit into one Raft command (semantics.md 11.12). */
public final class Batches {

    private static final int MAX_KEYS = 4096;
    private static final int MAX_BYTES = 256 * 1024;

    private Batches() {}

    /** Splits keys into batches of at most 4,096. */
    public static List<List<String>> ofKeys(List<String> keys) {
        List<List<String>> batches = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += MAX_KEYS) {
            batches.add(List.copyOf(keys.subList(from, Math.min(keys.size(), from + MAX_KEYS))));
        }
        return batches;
    }

    /** Splits objects into batches of at most 256 KiB. A larger object gets its own batch. */
    public static <R> List<List<R>> ofObjects(List<R> objects, Codec<R> codec) {
        List<List<R>> batches = new ArrayList<>();
        List<R> batch = new ArrayList<>();
        int bytes = 0;
        for (R object : objects) {
            MsgpackWriter out = new MsgpackWriter();
            out.value(object, codec);
            int length = out.toByteArray().length;
            if (!batch.isEmpty() && bytes + length > MAX_BYTES) {
                batches.add(List.copyOf(batch));
                batch.clear();
                bytes = 0;
            }
            batch.add(object);
            bytes += length;
        }
        if (!batch.isEmpty()) {
            batches.add(List.copyOf(batch));
        }
        return batches;
    }
}
