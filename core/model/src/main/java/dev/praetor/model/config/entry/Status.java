package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The status that a controller reports for an entry. */
@GoStruct("Status")
public record Status(@Nullable List<Condition> conditions) {}
