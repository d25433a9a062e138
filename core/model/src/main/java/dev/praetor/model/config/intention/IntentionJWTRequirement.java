package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requires a JWT from one of the listed providers. */
@GoStruct("IntentionJWTRequirement")
public record IntentionJWTRequirement(@OmitEmpty @Nullable List<IntentionJWTProvider> providers) {}
