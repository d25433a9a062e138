package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;

/** Settings of the policy {@code least_request}. */
@GoStruct("LeastRequestConfig")
public record LeastRequestConfig(@OmitEmpty @Unsigned long choiceCount) {}
