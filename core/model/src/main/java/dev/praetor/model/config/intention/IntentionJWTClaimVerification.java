package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A required JWT claim. */
@GoStruct("IntentionJWTClaimVerification")
public record IntentionJWTClaimVerification(
        @OmitEmpty @Nullable List<String> path, @OmitEmpty String value) {}
