package dev.praetor.server.endpoint.intention;

import dev.praetor.base.go.GoErrors;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionQueryExact;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.endpoint.TableIds;
import dev.praetor.state.config.FindIntentions;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Looks up a single intention by ID or by service names. */
final class IntentionLookup {

    static final String NO_SOURCE = "SourceName is missing";

    private IntentionLookup() {}

    /**
     * Returns the intention with an ID, or {@code null}.
     *
     * @throws RpcException if the ID is malformed
     */
    static @Nullable Intention byId(StateReader state, String id) {
        String error = TableIds.validationError(id);
        if (error != null) {
            // Consul responds with status 500 to this one error.
            ErrorCode code = error.equals(TableIds.ODD_LENGTH) ? ErrorCode.OTHER : ErrorCode.INVALID_INTENTION_ID;
            throw new RpcException(code, "failed config entry lookup: " + error);
        }
        return FindIntentions.byId(state, id);
    }

    /**
     * Returns the intention between two services, or {@code null}.
     *
     * @throws RpcException if either name is empty
     */
    static @Nullable Intention between(StateReader state, IntentionQueryExact names) {
        List<String> missing = new ArrayList<>();
        if (names.sourceName().isEmpty()) {
            missing.add(NO_SOURCE);
        }
        if (names.destinationName().isEmpty()) {
            missing.add("DestinationName is missing");
        }
        if (!missing.isEmpty()) {
            throw new RpcException(GoErrors.format(missing));
        }
        return FindIntentions.between(state, names);
    }
}
