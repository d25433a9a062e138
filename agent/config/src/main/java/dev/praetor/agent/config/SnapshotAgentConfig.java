package dev.praetor.agent.config;

import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.LogKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.config.key.SnapshotKeys;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.json.JsonTree;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.snapshot.BackupConfig;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.LocalDestination;
import dev.praetor.protocol.snapshot.Recipients;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A {@code snapshot_agent} block. Servers use only the plan, and only if the block sets {@code embedded}.
 *
 * @param plan an interval of zero saves once
 * @param connection the settings for reaching the agent, by the name of the equivalent flag
 * @param logging the {@code log} block, as values of the {@link LogKeys}
 */
public record SnapshotAgentConfig(
        BackupPlan plan,
        boolean stale,
        String datacenter,
        Daemon daemon,
        Map<String, String> connection,
        Login login,
        Settings logging) {

    private static final String KEY = ServerKeys.SNAPSHOT_AGENT.name();
    private static final String EMBEDDED = SnapshotKeys.EMBEDDED.name();
    private static final Set<String> PLAN_KEYS =
            Set.of("snapshot", "backup_destinations", "local_storage", "aws_storage");

    /** Snapshots are named after the time, so they must not be taken too close together. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    private static final Map<Key<String>, String> CONNECTION_FLAGS = Map.of(
            SnapshotKeys.HTTP_ADDR, "http-addr",
            SnapshotKeys.TOKEN, "token",
            SnapshotKeys.TOKEN_FILE, "token-file",
            SnapshotKeys.CA_FILE, "ca-file",
            SnapshotKeys.CA_PATH, "ca-path",
            SnapshotKeys.CERT_FILE, "client-cert",
            SnapshotKeys.KEY_FILE, "client-key",
            SnapshotKeys.TLS_SERVER_NAME, "tls-server-name");

    /**
     * The service registration and leader election of a long-running snapshot agent.
     *
     * @param deregisterAfter how long a dead snapshot agent stays registered; zero for no limit
     * @param maxFailures the consecutive failures after which it releases the lock; 0 for no limit
     */
    public record Daemon(String service, Duration deregisterAfter, String lockKey, int maxFailures) {}

    /** The auth method that supplies the token. Unused if its name is empty. */
    public record Login(String authMethod, String bearerToken, String bearerTokenFile, Map<String, String> meta) {

        /** Omits the bearer token. */
        @Override
        public String toString() {
            return "Login[authMethod=" + authMethod + "]";
        }
    }

    /** Agents ignore a block without {@code embedded}, and the other keys of a block that sets it to false. */
    static void removeIgnored(Map<String, Object> tree, List<String> warnings) throws ConfigException {
        Map<String, Object> block = Settings.mapOf(tree.get(KEY));
        if (block.keySet().stream().noneMatch(EMBEDDED::equalsIgnoreCase)) {
            if (block.entrySet().stream()
                    .anyMatch(field -> field.getKey().equalsIgnoreCase("snapshot")
                            && field.getValue() instanceof Map<?, ?> snapshot
                            && snapshot.containsKey(SnapshotKeys.RECIPIENTS.name()))) {
                warnings.add(
                        "snapshot_agent.snapshot.recipients does not encrypt the servers' snapshots, because the block"
                                + " lacks embedded = true");
            }
            tree.remove(KEY);
        } else if (!isEmbedded(block)) {
            tree.put(KEY, Map.of(EMBEDDED, false));
        }
    }

    private static boolean isEmbedded(Map<String, Object> block) throws ConfigException {
        return new FreeFormBlock(KEY, block).get(SnapshotKeys.EMBEDDED);
    }

    /** Returns a server's validated block in the form that it shares with other servers. */
    public static BackupConfig embedded(Settings settings, Map<String, String> environment) throws ConfigException {
        Function<String, BackupPlan> parser = json -> parse(json, environment);
        BackupPlan own = embeddedPlan(settings, environment);
        if (own.destinations().isEmpty()) {
            return new BackupConfig("", settings.has(ServerKeys.SNAPSHOT_AGENT), parser);
        }
        return new BackupConfig(shared(settings), false, parser);
    }

    /** Returns the part of a server's block that the cluster stores. It excludes the ACL token. */
    static String shared(Settings settings) {
        Map<String, Object> shared = new TreeMap<>(settings.get(ServerKeys.SNAPSHOT_AGENT));
        shared.keySet().removeIf(key -> !PLAN_KEYS.contains(key.toLowerCase(Locale.ROOT)));
        return shared.isEmpty()
                ? SettingsFile.OPT_OUT
                : new String(JsonWriter.encode(shared, Codecs.ANY), StandardCharsets.UTF_8);
    }

    private static BackupPlan parse(String json, Map<String, String> environment) {
        try {
            return serverPlan(Settings.mapOf(JsonTree.parse(json.getBytes(StandardCharsets.UTF_8))), environment);
        } catch (ConfigException invalid) {
            throw new IllegalArgumentException(invalid.text(), invalid);
        }
    }

    /** Returns the schedule in a server's own configuration. */
    static BackupPlan embeddedPlan(Settings settings, Map<String, String> environment) throws ConfigException {
        Map<String, Object> block = settings.get(ServerKeys.SNAPSHOT_AGENT);
        return isEmbedded(block) ? serverPlan(block, environment) : BackupPlan.NONE;
    }

    private static BackupPlan serverPlan(Map<String, Object> block, Map<String, String> environment)
            throws ConfigException {
        BackupPlan plan = of(block, List.of(), environment).plan();
        if (plan.interval().isZero()) {
            throw new ConfigException(KEY + ".snapshot.interval must not be 0 when embedded is true");
        }
        if (plan.destinations().isEmpty()) {
            throw new ConfigException(
                    KEY + ".backup_destinations must have a local_storage or aws_storage when embedded is true");
        }
        return plan;
    }

    /**
     * Reads the configuration of {@code snapshot agent}.
     *
     * @param paths files and directories, which may also hold agent settings
     * @param flags a block that overrides the files
     */
    public static SnapshotAgentConfig load(
            List<String> paths, Map<String, Object> flags, Map<String, String> environment) throws ConfigException {
        SourceFiles files = new SourceFiles(KeyTable.load(), "", new ArrayList<>());
        Map<String, Object> tree = Map.of();
        for (String path : paths) {
            for (Map<String, Object> source : files.read(path)) {
                tree = Merge.of(tree, source);
            }
        }
        if (!paths.isEmpty() && !tree.containsKey(KEY)) {
            throw new ConfigException("no " + KEY + " block found in " + String.join(", ", paths));
        }
        return of(
                Merge.of(Settings.mapOf(tree.get(KEY)), flags),
                List.of(new LocalDestination(Path.of("."))),
                environment);
    }

    private static SnapshotAgentConfig of(
            Map<String, Object> fields, List<Destination> defaultDestinations, Map<String, String> environment)
            throws ConfigException {
        FreeFormBlock root = new FreeFormBlock(KEY, fields);
        root.get(SnapshotKeys.EMBEDDED);
        // Accepted for compatibility: no license is needed.
        root.get(SnapshotKeys.LICENSE_PATH);
        FreeFormBlock snapshot = root.block("snapshot");
        FreeFormBlock log = root.block("log");
        List<Destination> destinations =
                BackupDestinations.read(root, snapshot.directory(SnapshotKeys.SCRATCH_PATH), environment);
        SnapshotAgentConfig config = new SnapshotAgentConfig(
                new BackupPlan(
                        interval(snapshot),
                        snapshot.get(SnapshotKeys.RETAIN),
                        destinations.isEmpty() ? defaultDestinations : destinations,
                        recipients(snapshot)),
                snapshot.get(SnapshotKeys.STALE),
                root.get(SnapshotKeys.DATACENTER),
                daemon(snapshot),
                connection(root),
                login(root.block("login")),
                Settings.DEFAULTS
                        .with(LogKeys.LEVEL, log.get(SnapshotKeys.LOG_LEVEL))
                        .with(LogKeys.ENABLE_SYSLOG, log.get(SnapshotKeys.ENABLE_SYSLOG))
                        .with(LogKeys.SYSLOG_FACILITY, log.get(SnapshotKeys.SYSLOG_FACILITY)));
        for (FreeFormBlock block : List.of(root, snapshot, log)) {
            block.requireKnownKeys();
        }
        return config;
    }

    private static Duration interval(FreeFormBlock snapshot) throws ConfigException {
        Duration interval = snapshot.get(SnapshotKeys.INTERVAL);
        if (!interval.isZero() && interval.compareTo(MIN_INTERVAL) < 0) {
            throw snapshot.invalid(
                    SnapshotKeys.INTERVAL,
                    "must be at least " + GoDuration.format(MIN_INTERVAL) + ", not " + GoDuration.format(interval));
        }
        return interval;
    }

    private static Recipients recipients(FreeFormBlock snapshot) throws ConfigException {
        try {
            return new Recipients(snapshot.get(SnapshotKeys.RECIPIENTS));
        } catch (IllegalArgumentException invalid) {
            throw snapshot.invalid(SnapshotKeys.RECIPIENTS, "is invalid: " + invalid.getMessage());
        }
    }

    private static Daemon daemon(FreeFormBlock snapshot) throws ConfigException {
        String lockKey = snapshot.get(SnapshotKeys.LOCK_KEY);
        if (lockKey.startsWith("/")) {
            throw snapshot.invalid(SnapshotKeys.LOCK_KEY, "must not begin with a slash: " + GoQuote.quote(lockKey));
        }
        return new Daemon(
                snapshot.get(SnapshotKeys.SERVICE),
                snapshot.get(SnapshotKeys.DEREGISTER_AFTER),
                lockKey,
                snapshot.get(SnapshotKeys.MAX_FAILURES));
    }

    private static Map<String, String> connection(FreeFormBlock root) throws ConfigException {
        Map<String, String> flags = new TreeMap<>();
        for (Map.Entry<Key<String>, String> key : CONNECTION_FLAGS.entrySet()) {
            String value = root.get(key.getKey());
            if (!value.isEmpty()) {
                flags.put(key.getValue(), value);
            }
        }
        return flags;
    }

    private static Login login(FreeFormBlock block) throws ConfigException {
        Login login = new Login(
                block.get(SnapshotKeys.AUTH_METHOD),
                block.get(SnapshotKeys.BEARER_TOKEN),
                block.get(SnapshotKeys.BEARER_TOKEN_FILE),
                block.block("meta").pairs());
        block.requireKnownKeys();
        if (!login.authMethod().isEmpty()
                && login.bearerToken().isEmpty()
                && login.bearerTokenFile().isEmpty()) {
            throw block.invalid(SnapshotKeys.AUTH_METHOD, "requires bearer_token or bearer_token_file");
        }
        return login;
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "SnapshotAgentConfig[plan=" + plan + "]";
    }
}
