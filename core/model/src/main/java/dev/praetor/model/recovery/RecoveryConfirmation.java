package dev.praetor.model.recovery;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code PUT /v1/praetor/recover}.
 *
 * @param lost the IDs of the lost servers in the plan
 */
@GoStruct("RecoveryConfirmation")
public record RecoveryConfirmation(@Nullable List<String> lost) {}
