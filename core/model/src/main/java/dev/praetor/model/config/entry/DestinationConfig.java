package dev.praetor.model.config.entry;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The location of a service outside the mesh. */
@Filterable
@GoStruct("DestinationConfig")
public record DestinationConfig(
        @OmitEmpty @Nullable List<String> addresses,
        @OmitEmpty int port) {}
