package dev.praetor.agent.config.key;

import java.util.ArrayList;
import java.util.List;

/** Lists the declared settings. */
public final class AllKeys {

    /** The settings that have an effect, in the order of the reference. Omits the fields of repeated blocks. */
    static final List<KeyGroup> SUPPORTED = List.of(
            NodeKeys.KEYS,
            ServiceKeys.KEYS,
            NetworkKeys.KEYS,
            GossipKeys.KEYS,
            ServerKeys.KEYS,
            AgentlessKeys.KEYS,
            RpcKeys.KEYS,
            HttpKeys.KEYS,
            DnsKeys.KEYS,
            AclKeys.KEYS,
            TlsKeys.KEYS,
            EnrollmentKeys.KEYS,
            MeshKeys.KEYS,
            UiKeys.KEYS,
            LogKeys.KEYS,
            AuditKeys.KEYS,
            TelemetryKeys.KEYS);

    static final List<KeyGroup> UNSUPPORTED = List.of(
            IgnoredKeys.REJECTED,
            IgnoredKeys.UNIMPLEMENTED,
            IgnoredKeys.ENTERPRISE,
            LegacyKeys.OBSOLETE,
            IgnoredKeys.INTERNAL,
            IgnoredKeys.UNUSED);

    private AllKeys() {}

    /** Returns a new list of all settings, without deprecated names. */
    public static List<Key<?>> current() {
        List<Key<?>> keys = keysOf(SUPPORTED);
        keys.addAll(keysOf(UNSUPPORTED));
        return keys;
    }

    /** Returns the settings of one scope, in the order of the reference. */
    public static List<Key<?>> withScope(Scope scope) {
        return current().stream()
                .filter(key -> key.scope() == scope && key.name().equals(key.relativeName()))
                .toList();
    }

    /** Returns the deprecated names of current settings. */
    public static List<Key<?>> renamed() {
        return keysOf(List.of(LegacyKeys.RENAMED, LegacyKeys.RENAMED_UI));
    }

    /** Returns whether a setting has an effect, as opposed to being ignored or rejected. */
    public static boolean isSupported(Key<?> key) {
        return SUPPORTED.stream().anyMatch(group -> group.keys().contains(key));
    }

    private static List<Key<?>> keysOf(List<KeyGroup> groups) {
        List<Key<?>> keys = new ArrayList<>();
        for (KeyGroup group : groups) {
            keys.addAll(group.keys());
        }
        return keys;
    }
}
