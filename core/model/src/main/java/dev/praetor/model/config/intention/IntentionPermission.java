package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** Allows or denies matching requests. */
@GoStruct("IntentionPermission")
public record IntentionPermission(
        String action,
        @Key("HTTP") @OmitEmpty @Nullable IntentionHTTPPermission http,
        @Key("JWT") @OmitEmpty @Nullable IntentionJWTRequirement jwt) {}
