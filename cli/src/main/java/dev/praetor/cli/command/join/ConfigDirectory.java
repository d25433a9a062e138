package dev.praetor.cli.command.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.agent.join.EnrolledIdentity;
import dev.praetor.agent.local.PrivateFiles;
import dev.praetor.agent.start.HostName;
import dev.praetor.base.file.DurableFile;
import dev.praetor.base.file.FileModes;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.pki.PkiException;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.JoinToken;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The configuration directory that {@code init} or {@code join} sets up.
 *
 * @param path absolute; it need not exist
 * @param flagSettings the settings from the command line, by key
 */
record ConfigDirectory(Path path, Map<Key<String>, String> flagSettings) {

    /** Writes the agent's credentials. */
    interface CredentialWriter {
        void write(CredentialFiles files) throws IOException;
    }

    Path clusterFile() {
        return path.resolve("cluster.json");
    }

    Path caFile() {
        return path.resolve("ca.pem");
    }

    Path managementTokenFile() {
        return path.resolve("management.token");
    }

    CredentialFiles credentials() {
        return new CredentialFiles(path.resolve("cluster"));
    }

    String defaultDataDirectory() {
        return path.equals(Path.of(SetupFlags.DEFAULT_DIRECTORY))
                ? "/var/lib/praetor"
                : path.resolve("data").toString();
    }

    boolean isSetUp() {
        return Files.exists(clusterFile());
    }

    /** Loads the existing configuration for {@code init}, and checks that the directory can be set up. */
    RuntimeConfig prepareFirstServer() throws SetupException {
        RuntimeConfig config = load(ClusterSettings.defaults(true, defaultDataDirectory()));
        check(config, true, config.node().datacenter(), ClusterSettings.domain(config));
        if (Files.exists(managementTokenFile(), LinkOption.NOFOLLOW_LINKS)) {
            throw new SetupException(managementTokenFile() + " already exists; move it to a safe place first, because"
                    + " the old cluster and its snapshots need that token");
        }
        return config;
    }

    /** Like {@link #prepareFirstServer}, for {@code join}. */
    RuntimeConfig prepare(JoinToken token, boolean noGossip) throws SetupException {
        Map<String, Object> defaults = new TreeMap<>(ClusterSettings.defaults(token.server(), defaultDataDirectory()));
        defaults.put("datacenter", token.datacenter());
        defaults.put("domain", token.domain());
        if (noGossip) {
            defaults.put("gossip_lan", ClusterSettings.NO_GOSSIP);
        }
        RuntimeConfig config = load(defaults);
        if (noGossip && ClusterSettings.gossips(config)) {
            throw new SetupException("-no-gossip conflicts with " + GossipKeys.LAN_ENABLED + " = true in " + path);
        }
        check(config, token.server(), token.datacenter(), token.domain());
        return config;
    }

    /** The flags are loaded as defaults, so that a file that would override them later is noticed now. */
    RuntimeConfig load(Map<String, Object> defaults) throws SetupException {
        Map<String, Object> settings = new TreeMap<>(defaults);
        flagSettings.forEach((key, value) -> settings.put(key.name(), value));
        List<String> paths = Files.exists(path) ? List.of(path.toString()) : List.of();
        ConfigSources sources =
                new ConfigSources(false, Map.of(), Map.of(), paths, "", List.of(), List.of(), HostName.ofThisMachine());
        try {
            return ConfigLoader.load(sources, HostAddresses.ofThisMachine(), json(settings), new EnrolledIdentity());
        } catch (ConfigException e) {
            throw new SetupException((e.text() + "\n" + e.advice()).strip());
        }
    }

    private void check(RuntimeConfig config, boolean server, String datacenter, String domain) throws SetupException {
        List<String> conflicts = new ArrayList<>(ClusterSettings.conflicts(config, server, datacenter, domain));
        flagSettings.forEach((key, value) -> {
            String configured = config.settings().getOrDefault(key, value);
            if (!configured.equals(value)) {
                conflicts.add(key + " is " + configured + " in a file, but " + value + " on the command line");
            }
        });
        if (!conflicts.isEmpty()) {
            throw new SetupException("conflicting settings in " + path + ":\n  " + String.join("\n  ", conflicts));
        }
        String nameError = EnrolledNode.nameError(config.node().name());
        if (nameError != null) {
            throw new SetupException(nameError + "; choose another with -node");
        }
        Path data = dataDirectory(config);
        if (Files.exists(data.resolve("raft"))) {
            throw new SetupException("data_dir " + data + " holds the state of a cluster; stop its agent, and move the"
                    + " directory's contents to a safe place first");
        }
        if (Files.exists(data.resolve("serf/local.keyring"))) {
            throw new SetupException(
                    "data_dir " + data + " holds the gossip keys of a cluster; stop its agent, and delete "
                            + data.resolve("serf") + " first");
        }
        requireAbsent(caFile());
        requireAbsent(credentials().directory());
        Path existing = path;
        while (!Files.exists(existing)) {
            existing = requireNonNull(existing.getParent());
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new SetupException(
                    "cannot write to the directory " + existing + "; run as root, or choose another -config-dir");
        }
    }

    static void requireAbsent(Path file) throws SetupException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new SetupException(file + " already exists; move it away first");
        }
    }

    private static Path dataDirectory(RuntimeConfig config) {
        return requireNonNull(config.node().dataDirectory());
    }

    /**
     * Writes the files, {@code cluster.json} last, and removes them again if one fails.
     *
     * @param managementToken empty except for {@code init}
     */
    void write(
            RuntimeConfig config,
            Map<String, Object> settings,
            String ca,
            String managementToken,
            CredentialWriter writer)
            throws SetupException {
        try {
            DurableFile.createSharedDirectories(path);
            // Fails if another run has got this far, whose files must then be left alone.
            Files.createDirectory(credentials().directory(), FileModes.initial("rwx------"));
        } catch (IOException e) {
            throw new SetupException("cannot create " + credentials().directory() + ": " + FileErrors.reason(e));
        }
        try {
            writer.write(credentials());
            PrivateFiles.write(caFile(), ca.getBytes(UTF_8));
            FileModes.set(caFile(), "rw-r--r--");
            DurableFile.syncAttributes(caFile());
            if (!managementToken.isEmpty()) {
                PrivateFiles.write(managementTokenFile(), (managementToken + "\n").getBytes(UTF_8));
            }
            PrivateFiles.write(clusterFile(), format(settings));
            giveToAgentUser(dataDirectory(config));
        } catch (IOException | PkiException e) {
            String reason = e instanceof IOException failure ? FileErrors.reason(failure) : e.getMessage();
            throw new SetupException(
                    "cannot write the files in " + path + ": " + reason + undo(!managementToken.isEmpty()));
        }
    }

    /** Root sets up a service that runs as the owner of its data directory. The management token stays with root. */
    private void giveToAgentUser(Path data) throws IOException {
        if (!FileModes.areSupported()
                || !Files.getAttribute(clusterFile(), "unix:uid").equals(0)) {
            return;
        }
        UserPrincipal user = Files.getOwner(Files.exists(data) ? data : path);
        for (Path file : agentFiles()) {
            Files.setOwner(file, user);
            DurableFile.syncAttributes(file);
        }
    }

    /** Returns the agent's private files, with their directory last. */
    private List<Path> agentFiles() throws IOException {
        try (Stream<Path> files = Files.list(credentials().directory())) {
            return Stream.concat(files, Stream.of(clusterFile(), credentials().directory()))
                    .toList();
        }
    }

    /** Returns an addition to the error message if files remain. */
    private String undo(boolean withManagementToken) {
        try {
            for (Path file : agentFiles()) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(caFile());
            if (withManagementToken) {
                Files.deleteIfExists(managementTokenFile());
            }
            return "";
        } catch (IOException e) {
            return "; remove the incomplete files before you try again";
        }
    }

    static byte[] format(Map<String, Object> settings) {
        return (new String(JsonWriter.indent(json(settings), "  "), UTF_8).strip() + "\n").getBytes(UTF_8);
    }

    private static byte[] json(Map<String, Object> settings) {
        return JsonWriter.encode(settings, Codecs.ANY);
    }
}
