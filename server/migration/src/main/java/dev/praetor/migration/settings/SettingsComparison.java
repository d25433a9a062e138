package dev.praetor.migration.settings;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.migration.preflight.Names;
import dev.praetor.model.doctor.Finding;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the {@link SettingRule}s. Pure. */
public final class SettingsComparison {
    public static final String ID = "settings";

    /** The less protective value of each setting that keeps callers out. */
    private static final Map<String, String> WEAK = Map.of(
            SettingNames.INTENTION_POLICY,
            "\"allow\"",
            SettingNames.DEFAULT_POLICY,
            "\"allow\"",
            SettingNames.DOWN_POLICY,
            "\"allow\"",
            SettingNames.KEY_LIST_POLICY,
            "false",
            SettingNames.VERIFY_INCOMING,
            "false",
            SettingNames.VERIFY_OUTGOING,
            "false",
            SettingNames.VERIFY_HOSTNAME,
            "false",
            "encrypt_verify_incoming",
            "false",
            "encrypt_verify_outgoing",
            "false");

    private SettingsComparison() {}

    /**
     * Compares every standby with every Consul server.
     *
     * @param consul the known values by server name
     * @param standbys the values by the name of a standby or its directory; not empty
     * @param confirmed whether the operator has compared the settings that are unknown
     */
    public static Finding of(
            Map<String, Map<String, String>> consul, Map<String, Map<String, String>> standbys, boolean confirmed) {
        List<String> failures = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (String setting : SettingRule.compared()) {
            if (standbys.values().stream().noneMatch(values -> applies(setting, values))) {
                continue;
            }
            SettingRule rule = Objects.requireNonNull(SettingRule.of(setting));
            Map<String, List<String>> expected = serversByValue(consul, setting);
            Map<String, List<String>> actual = serversByValue(standbys, setting);
            if (expected.isEmpty() && rule == SettingRule.SAME && actual.size() > 1) {
                // Whatever Consul's value is, some standby differs from it.
                failures.add(setting + " is " + describe(actual));
            } else if (expected.isEmpty() && rule != SettingRule.WARN) {
                unknown.add(setting);
            }
            actual.keySet().removeIf(value -> expected.keySet().stream().allMatch(value::equals));
            if (!actual.isEmpty()) {
                boolean fails = expected.keySet().stream()
                        .anyMatch(theirs -> actual.keySet().stream().anyMatch(ours -> fails(rule, theirs, ours)));
                (fails ? failures : warnings).add(setting + " is " + describe(expected) + ", but " + describe(actual));
            }
        }
        List<String> weak = unknown.stream()
                .filter(setting -> serversByValue(standbys, setting).containsKey(WEAK.getOrDefault(setting, "")))
                .map(setting -> setting + " = " + WEAK.get(setting))
                .toList();
        if (failures.isEmpty() && !weak.isEmpty() && !confirmed) {
            return Finding.fail(
                    ID,
                    "The new servers may admit callers that Consul denies, because Consul's values of these settings"
                            + " cannot be read from here: " + String.join(", ", weak),
                    "Run this on a Consul server, with the new servers' configuration: praetor migrate check"
                            + " -config-dir=DIR. When it passes, run: praetor migrate run -settings-checked");
        }
        return finding(failures, warnings, unknown, Names.join(List.copyOf(consul.keySet())));
    }

    private static Finding finding(List<String> failures, List<String> warnings, List<String> unknown, String servers) {
        if (!failures.isEmpty()) {
            return Finding.fail(
                    ID,
                    Stream.concat(failures.stream(), warnings.stream()).collect(Collectors.joining(". ")),
                    "Set Consul's values on every standby, and restart it. You can change them once Consul is retired");
        }
        List<String> fixes = new ArrayList<>();
        if (!warnings.isEmpty()) {
            fixes.add("Set Consul's values on every standby, unless the difference is intended");
        }
        if (!unknown.isEmpty()) {
            warnings.add("Not compared, because Consul's values are unknown: " + String.join(", ", unknown));
            fixes.add("Compare them by running this against a Consul server: praetor migrate check -config-dir=DIR");
        }
        return warnings.isEmpty()
                ? Finding.ok(ID, "The settings match those of " + servers)
                : Finding.warn(ID, String.join(". ", warnings), String.join(". ", fixes));
    }

    /**
     * Returns false for a setting of a feature that is disabled. The setting that enables it is compared instead.
     * Without ACLs, {@code acl.default_policy} still affects the mesh, but as part of the intention policy's value.
     */
    private static boolean applies(String setting, Map<String, String> values) {
        if (!values.containsKey(setting)) {
            return false;
        }
        if (setting.startsWith("auto_config.authorization.static.")) {
            return isOn(values, SettingNames.AUTO_CONFIG);
        }
        if (setting.equals(SettingNames.TOKEN_REPLICATION)
                && Objects.equals(values.get("datacenter"), values.get(SettingNames.PRIMARY_DATACENTER))) {
            return false;
        }
        if (setting.equals(SettingNames.DEFAULT_POLICY) && isOn(values, SettingNames.AUTO_CONFIG)) {
            // Client agents receive it even without ACLs, and their proxies follow it.
            return true;
        }
        if (setting.startsWith("acl.") && !setting.equals(SettingNames.ACL_ENABLED)) {
            return isOn(values, SettingNames.ACL_ENABLED);
        }
        return !setting.equals(SettingNames.INTENTION_POLICY) || isOn(values, SettingNames.CONNECT);
    }

    static boolean isOn(Map<String, String> values, String setting) {
        return "true".equals(values.get(setting));
    }

    private static boolean fails(SettingRule rule, String consul, String standby) {
        try {
            return switch (rule) {
                case SAME -> !consul.equals(standby);
                case AT_LEAST -> new BigInteger(standby).compareTo(new BigInteger(consul)) < 0;
                case AT_MOST ->
                    GoDuration.parse(standby.replace("\"", "")).compareTo(GoDuration.parse(consul.replace("\"", "")))
                            > 0;
                case WARN, IGNORED -> false;
            };
        } catch (NumberFormatException | GoParseException malformed) {
            return true;
        }
    }

    private static Map<String, List<String>> serversByValue(Map<String, Map<String, String>> servers, String setting) {
        Map<String, List<String>> byValue = new TreeMap<>();
        servers.forEach((server, values) -> {
            String value = values.get(setting);
            if (value != null) {
                byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(server);
            }
        });
        return byValue;
    }

    private static String describe(Map<String, List<String>> serversByValue) {
        return serversByValue.entrySet().stream()
                .map(value -> value.getKey() + " on " + Names.join(value.getValue()))
                .collect(Collectors.joining(" and "));
    }
}
