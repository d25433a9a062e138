package dev.praetor.client.watch;

import dev.praetor.client.PraetorException;
import dev.praetor.client.http.AgentResponse;
import java.util.function.Consumer;

/** Converts the responses of one watch to its values. Called on the client thread. */
public interface Decoder<T> {
    /**
     * Decodes a response.
     *
     * @param warnings receives a problem that does not invalidate the value
     * @throws PraetorException to keep the previous value
     */
    T decode(AgentResponse response, Consumer<PraetorException> warnings);

    /** Returns whether each response must have its exact index, and must arrive even if only that has changed. */
    default boolean needsIndex() {
        return false;
    }

    /** Called once the watch has unsubscribed. */
    default void onClose() {}

    /** Returns whether this client's write to a key or prefix must arrive here before the write returns. */
    default boolean awaitsWrite(String key) {
        return false;
    }
}
