package dev.praetor.agent.join;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.start.StartException;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.server.endpoint.join.LocalEnrollment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The extra settings of the first server until it has created the cluster. They are not in {@code cluster.json}, so a
 * server that later loses its data directory does not create a second cluster.
 */
public final class FirstStart {

    private FirstStart() {}

    /**
     * Returns the inputs of a server's leader tasks, or null if the server was set up manually.
     *
     * @param inherited the configuration with the cluster's settings, or null until they are known
     */
    public static @Nullable LocalEnrollment enrollment(
            RuntimeConfig config, Supplier<@Nullable RuntimeConfig> inherited) {
        CredentialFiles files = CredentialFiles.of(config);
        if (files == null) {
            return null;
        }
        try {
            return new LocalEnrollment(
                    files.hasSeed() ? files.readSeed() : null,
                    Files.exists(new MembershipFiles(files.directory()).dnsRequest()),
                    stored -> certTtl(inherited.get(), stored));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Duration certTtl(@Nullable RuntimeConfig config, Duration stored) {
        return config == null ? stored : config.settings().getOrDefault(EnrollmentKeys.CERT_TTL, stored);
    }

    /** Returns the settings as a JSON configuration file, or null if this agent has no cluster to create. */
    public static byte @Nullable [] settings(RuntimeConfig config) throws StartException {
        CredentialFiles files = CredentialFiles.of(config);
        if (files == null || !files.hasSeed()) {
            return null;
        }
        try {
            // Reject a damaged seed before creating a cluster that could never get its CA.
            files.readSeed();
            return JsonWriter.encode(Map.of("bootstrap", true), Codecs.ANY);
        } catch (IOException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns a supplier of the management token's secret. It returns an empty string once the seed has been deleted, so
     * that no later election or restore creates the token again.
     */
    public static Supplier<String> managementToken(RuntimeConfig config) {
        CredentialFiles files = CredentialFiles.of(config);
        if (files == null || !files.hasSeed()) {
            return () -> "";
        }
        try {
            String secret = files.readSeed().managementToken();
            return () -> files.hasSeed() ? secret : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
