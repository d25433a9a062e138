package dev.praetor.agent.config;

import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.syntax.Formats;
import dev.praetor.model.kv.KeyRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads and validates {@code key_rules}. Pure. */
public final class KeyRuleConfig {

    private KeyRuleConfig() {}

    /** The settings must be valid. */
    public static List<KeyRule> of(Settings settings) {
        return settings.get(ServerKeys.KEY_RULES).stream()
                .map(Settings::new)
                .map(rule -> new KeyRule(
                        Bytes.of(rule.get(ServerKeys.RULE_PREFIX)),
                        rule.has(ServerKeys.RULE_VALIDATE) ? rule.get(ServerKeys.RULE_VALIDATE) : null,
                        rule.get(ServerKeys.RULE_MAX_BYTES),
                        rule.get(ServerKeys.RULE_FORMATS)))
                .toList();
    }

    /** @throws ConfigException naming the first invalid rule */
    static void validate(Settings settings) throws ConfigException {
        List<Map<String, Object>> rules = settings.get(ServerKeys.KEY_RULES);
        Map<String, String> nameByPrefix = new HashMap<>();
        for (int i = 0; i < rules.size(); i++) {
            Settings rule = new Settings(rules.get(i));
            String name = ServerKeys.KEY_RULES + "[" + i + "]";
            if (!(rule.find(ServerKeys.RULE_PREFIX) instanceof String prefix)) {
                throw new ConfigException(name + " needs a prefix, such as \"shop/\", or \"\" for all keys");
            }
            String described = name + " (prefix " + GoQuote.quote(prefix) + ")";
            if (prefix.startsWith("/") || !(prefix.isEmpty() || prefix.endsWith("/"))) {
                throw new ConfigException(
                        described + ": the prefix must end with a slash and not start with one, as in \"shop/\"");
            }
            String other = nameByPrefix.put(prefix, name);
            if (other != null) {
                throw new ConfigException(described + " has the same prefix as " + other + "; merge the two rules");
            }
            checkFormats(described, rule);
            checkFields(described, rule);
        }
    }

    private static void checkFormats(String described, Settings rule) throws ConfigException {
        Object formats = rule.find(ServerKeys.RULE_FORMATS);
        if (formats == null) {
            return;
        }
        if (!(formats instanceof List<?> list && list.stream().allMatch(String.class::isInstance))) {
            throw new ConfigException(described + ": formats must be a list of strings, such as [\"data=yaml\"]");
        }
        if (!Boolean.TRUE.equals(rule.find(ServerKeys.RULE_VALIDATE))) {
            throw new ConfigException(described + ": formats needs validate = true in the same rule");
        }
        try {
            Formats.parse(rule.get(ServerKeys.RULE_FORMATS));
        } catch (IllegalArgumentException invalid) {
            throw new ConfigException(described + ": formats: " + invalid.getMessage());
        }
    }

    /** Also checks the types, because the rule may come from the cluster instead of a decoded file. */
    private static void checkFields(String described, Settings rule) throws ConfigException {
        Object validate = rule.find(ServerKeys.RULE_VALIDATE);
        Object maxBytes = rule.find(ServerKeys.RULE_MAX_BYTES);
        if (validate == null && maxBytes == null) {
            throw new ConfigException(described + " has no effect; set validate or max_bytes");
        }
        if (validate != null && !(validate instanceof Boolean)) {
            throw new ConfigException(described + ": validate must be true or false");
        }
        if (maxBytes != null && !(maxBytes instanceof Long bytes && bytes > 0)) {
            throw new ConfigException(
                    described + ": max_bytes must be positive, but is " + maxBytes + "; omit it for no limit");
        }
    }
}
