package dev.praetor.model.session;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing sessions. */
@GoStruct("IndexedSessions")
public record IndexedSessions(
        @Nullable List<Session> sessions, @Inline QueryMeta meta) implements OrderedResponse {}
