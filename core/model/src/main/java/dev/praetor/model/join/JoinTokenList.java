package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The usable join tokens, in order of expiration. */
@GoStruct("JoinTokenList")
public record JoinTokenList(@Nullable List<JoinTokenInfo> tokens) {}
