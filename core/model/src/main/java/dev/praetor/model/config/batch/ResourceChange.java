package dev.praetor.model.config.batch;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change to one Envoy resource.
 *
 * @param type {@code cluster}, {@code endpoints}, {@code listener} or {@code route}
 * @param change {@code add}, {@code update} or {@code remove}
 * @param fields the paths of the first fields that an update changes; never their values, which may be secret
 * @param closesConnections whether Envoy would drain and close established connections
 */
@GoStruct("ResourceChange")
public record ResourceChange(
        String type,
        String name,
        String change,
        @OmitEmpty @Nullable List<String> fields,
        @OmitEmpty boolean closesConnections) {}
