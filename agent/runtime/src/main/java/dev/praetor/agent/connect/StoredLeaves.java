package dev.praetor.agent.connect;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The content of a {@link LeafFile}. */
@GoStruct("storedLeaves")
record StoredLeaves(@Nullable List<StoredLeaf> leaves) {}
