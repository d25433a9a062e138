package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** The keys that verify JWT signatures. Exactly one field is set. */
@GoStruct("JSONWebKeySet")
public record JSONWebKeySet(
        @OmitEmpty @Nullable LocalJWKS local,
        @OmitEmpty @Nullable RemoteJWKS remote) {}
