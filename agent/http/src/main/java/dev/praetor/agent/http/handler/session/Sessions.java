package dev.praetor.agent.http.handler.session;

import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Response;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionCodec;
import dev.praetor.protocol.RpcResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds session responses. */
final class Sessions {
    private enum EncodingKey {
        SESSIONS
    }

    private Sessions() {}

    static Response response(RpcResponse<IndexedSessions> response) {
        List<Session> sessions = response.value().sessions();
        return Response.json(
                        response.encodings(),
                        EncodingKey.SESSIONS,
                        out -> JsonLists.write(out, sessions, SessionCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.value().meta()));
    }

    static byte[] encode(@Nullable List<Session> sessions) {
        return JsonLists.encode(sessions, SessionCodec.INSTANCE);
    }
}
