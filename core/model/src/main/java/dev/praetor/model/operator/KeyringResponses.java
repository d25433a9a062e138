package dev.praetor.model.operator;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keyring responses from all pools, the WAN pool first. */
@GoStruct("KeyringResponses")
public record KeyringResponses(
        @Nullable List<KeyringResponse> responses, @Inline QueryMeta meta) {}
