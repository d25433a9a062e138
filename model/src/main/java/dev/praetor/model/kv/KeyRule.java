package dev.praetor.model.kv;

import dev.praetor.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * An element of the setting {@code key_rules}.
 *
 * @param prefix empty, or ends with a slash
 * @param validate whether values must have valid syntax; {@code null} leaves that to a rule with a shorter prefix
 * @param maxBytes the limit on the memory of the keys under the prefix; 0 for none
 */
public record KeyRule(Bytes prefix, @Nullable Boolean validate, long maxBytes) {}
