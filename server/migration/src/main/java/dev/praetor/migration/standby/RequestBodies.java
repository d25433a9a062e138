package dev.praetor.migration.standby;

import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads and changes the query options of any RPC request. Consul embeds them in the request's top-level map. */
final class RequestBodies {
    /** A struct that is encoded as an array has no names, and so reads as empty. */
    private static final MsgpackFields FIELDS =
            new MsgpackFields(List.of("AllowStale", "MaxQueryTime", "MinQueryIndex", "RequireConsistent"), List.of(-1));

    private static final int ALLOW_STALE = 0;
    private static final int MAX_QUERY_TIME = 1;
    private static final int MIN_QUERY_INDEX = 2;
    private static final int REQUIRE_CONSISTENT = 3;

    private RequestBodies() {}

    /** Returns the blocking and consistency options, or null if the body is not a valid struct. */
    static @Nullable QueryOptions options(byte[] body) {
        MsgpackReader in = new MsgpackReader(body);
        QueryOptionsBuilder options = new QueryOptionsBuilder();
        try {
            if (!in.beginStruct(FIELDS)) {
                return null;
            }
            for (int field = in.nextField(); field >= 0; field = in.nextField()) {
                switch (field) {
                    case MIN_QUERY_INDEX -> options.minQueryIndex(in.uint64());
                    case MAX_QUERY_TIME -> options.maxQueryTime(in.duration());
                    case ALLOW_STALE -> options.allowStale(in.bool());
                    case REQUIRE_CONSISTENT -> options.requireConsistent(in.bool());
                    default -> in.skip();
                }
            }
        } catch (MsgpackException malformed) {
            // The server that handles the request reports the error.
            return null;
        }
        return options.build();
    }

    /** Returns a blocking query with the index 0, so that it does not block. All other bytes are kept. */
    static byte[] withoutWait(byte[] query) {
        MsgpackReader in = new MsgpackReader(query);
        in.beginStruct(FIELDS);
        for (int field = in.nextField(); field >= 0; field = in.nextField()) {
            int start = in.position();
            in.skip();
            if (field == MIN_QUERY_INDEX) {
                int rest = query.length - in.position();
                return ByteBuffer.allocate(start + 1 + rest)
                        .put(query, 0, start)
                        .put((byte) 0)
                        .put(query, in.position(), rest)
                        .array();
            }
        }
        return query;
    }

    static boolean blocks(@Nullable QueryOptions options) {
        return options != null && options.minQueryIndex() != 0;
    }
}
