package dev.praetor.model.kv;

import dev.praetor.base.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An element of the setting {@code key_rules}.
 *
 * @param prefix empty, or ends with a slash
 * @param validate whether values must have valid syntax; {@code null} leaves that to a rule with a shorter prefix
 * @param maxBytes the limit on the memory of the keys under the prefix; 0 for none
 * @param formats each is {@code PATTERN=FORMAT}, with a pattern for the part of a key after the prefix
 */
public record KeyRule(Bytes prefix, @Nullable Boolean validate, long maxBytes, List<String> formats) {}
