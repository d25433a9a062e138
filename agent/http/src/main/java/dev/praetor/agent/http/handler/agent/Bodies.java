package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;

/** Decodes request bodies for this package's endpoints. */
final class Bodies {

    private Bodies() {}

    /**
     * Decodes the body.
     *
     * @throws HttpError 400 with Go's error message if it is malformed
     */
    static <T> T read(Request request, Codec<T> codec, JsonMode mode) {
        try {
            return JsonReader.decode(request.body(), codec, mode, codec.zero(), request.decodeBudget());
        } catch (JsonException cause) {
            throw new HttpError(400, "Request decode failed: " + cause.getMessage());
        }
    }
}
