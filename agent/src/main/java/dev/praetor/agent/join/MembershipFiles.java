package dev.praetor.agent.join;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The files in {@code enrollment.directory} that describe the cluster. All methods block. */
public record MembershipFiles(Path directory) {

    /** Returns the configured files, or null if the agent was set up manually. */
    public static @Nullable MembershipFiles of(RuntimeConfig config) {
        CredentialFiles credentials = CredentialFiles.of(config);
        return credentials == null ? null : new MembershipFiles(credentials.directory());
    }

    /** Makes the first server enable DNS when it creates the cluster. */
    public void requestDns() throws IOException {
        DurableFile.replace(dnsRequest(), "");
    }

    Path dnsRequest() {
        return directory.resolve("seed-dns");
    }

    private Path dnsMarker() {
        return directory.resolve("dns");
    }

    /** Returns the last known state, so that a restarted agent does not deny that services exist. */
    boolean isDnsEnabled() {
        return Files.exists(dnsMarker());
    }

    void setDnsEnabled(boolean enabled) throws IOException {
        if (enabled && !isDnsEnabled()) {
            DurableFile.replace(dnsMarker(), "");
        } else if (!enabled && isDnsEnabled()) {
            DurableFile.delete(dnsMarker());
        }
    }
}
