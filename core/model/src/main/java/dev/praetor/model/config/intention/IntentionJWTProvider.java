package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A JWT provider and the claims to verify. */
@GoStruct("IntentionJWTProvider")
public record IntentionJWTProvider(
        @OmitEmpty String name, @OmitEmpty @Nullable List<IntentionJWTClaimVerification> verifyClaims) {}
