package dev.praetor.model.agentless;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The log command that removes the definitions of the listed checks, unless the check is in the catalog. */
@GoStruct("PruneDefinitions")
public record PruneDefinitions(@Key("CheckIDs") @Nullable List<String> checkIds) {}
