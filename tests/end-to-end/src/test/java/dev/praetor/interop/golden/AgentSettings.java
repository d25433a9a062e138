package dev.praetor.interop.golden;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an agent in a scenario.
 *
 * @param ports the ports by name, such as {@code http}
 * @param persistent whether data survives a restart; such an agent runs without {@code -dev} but with the same fast
 *     timings
 * @param values the contents of the configuration file
 * @param file the path of the configuration file
 */
record AgentSettings(
        String name, Map<String, Integer> ports, boolean persistent, Map<String, @Nullable Object> values, Path file) {

    static final List<String> PORTS = List.of("http", "dns", "server", "serf_lan", "serf_wan", "grpc", "grpc_tls");

    private static final long FIRST_ID = 555_555_555_555L;

    /**
     * Builds the settings for an agent.
     *
     * @param number the number of agents created earlier in the scenario
     * @param overrides the scenario's overrides
     * @param directory the directory for the configuration file
     */
    static AgentSettings of(
            String name, int number, Map<String, Integer> ports, @Nullable Object overrides, Path directory) {
        Map<String, @Nullable Object> overrideMap = overrides == null ? Map.of() : Paths.map(overrides);
        boolean persistent = !name.equals(Agents.FIRST) && overrideMap.containsKey("data_dir");
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("node_name", name);
        values.put("node_id", "11111111-2222-3333-4444-" + (FIRST_ID + number));
        values.put("bind_addr", "127.0.0.1");
        values.put("client_addr", "127.0.0.1");
        values.put("ports", new LinkedHashMap<>(ports));
        values.put("log_level", "warn");
        if (persistent) {
            values.putAll(devSettings());
        }
        overrideMap.forEach(
                (key, value) -> values.merge(key, String.valueOf(value).isEmpty() ? "" : value, AgentSettings::merged));
        if (Boolean.FALSE.equals(values.get("server"))) {
            values.remove("bootstrap");
            Paths.map(values.get("ports")).remove("grpc_tls");
        }
        String file = name.equals(Agents.FIRST) ? "agent.json" : name + ".json";
        return new AgentSettings(name, ports, persistent, values, directory.resolve(file));
    }

    /** Returns the {@code -dev} settings that the scenarios rely on. */
    private static Map<String, @Nullable Object> devSettings() {
        Map<String, @Nullable Object> gossip = new LinkedHashMap<>(Map.of(
                "gossip_interval", "100ms",
                "probe_interval", "100ms",
                "probe_timeout", "100ms",
                "suspicion_mult", BigDecimal.valueOf(3)));
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("server", true);
        values.put("bootstrap", true);
        values.put("disable_keyring_file", true);
        values.put("connect", new LinkedHashMap<>(Map.of("enabled", true)));
        values.put("performance", new LinkedHashMap<>(Map.of("raft_multiplier", BigDecimal.ONE)));
        values.put("gossip_lan", gossip);
        values.put("gossip_wan", gossip);
        return values;
    }

    /**
     * Gives a suspected WAN member 2 s to refute. With the 300 ms of {@code -dev}, a busy machine declares healthy
     * servers failed, and a keyring query or a member list then lacks them.
     */
    void extendWanSuspicion() {
        values.merge("gossip_wan", Map.of("suspicion_mult", BigDecimal.valueOf(20)), AgentSettings::merged);
    }

    private static @Nullable Object merged(@Nullable Object base, @Nullable Object override) {
        if (!(base instanceof Map<?, ?>) || !(override instanceof Map<?, ?>)) {
            return override;
        }
        Map<String, @Nullable Object> both = new LinkedHashMap<>(Paths.map(base));
        both.putAll(Paths.map(override));
        return both;
    }

    /** Returns the configured management token, or {@code null} if there is none. */
    @Nullable
    String token() {
        Object tokens = Paths.field(values.get("acl"), "tokens");
        Object management = Paths.field(tokens, "initial_management");
        return (String) (management == null ? Paths.field(tokens, "master") : management);
    }
}
