package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An exported service and its consumers.
 *
 * @param name {@code *} for all services
 */
@GoStruct("ExportedService")
public record ExportedService(
        String name,
        @OmitEmpty String namespace,
        @OmitEmpty @Nullable List<ServiceConsumer> consumers) {}
