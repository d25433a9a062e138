package dev.praetor.interop.agent;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.praetor.model.migration.ConsulRelease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Consul binary, 1.10 or later, named by {@code CONSUL_BINARY}.
 *
 * @param minorRelease the minor version, plus 100 for 2.x, or 21 if the binary reports none
 */
public record RealConsul(String executable, int minorRelease) {

    private static final Pattern RELEASE = Pattern.compile("v(\\d+)\\.(\\d+)\\.");
    private static final int MIN_MINOR_RELEASE = 10;

    /** Returns the binary, or skips the test if there is none. */
    public static RealConsul require() {
        return require("CONSUL_BINARY");
    }

    /** Returns the binary that another variable names, such as {@code OLD_CONSUL_BINARY}. */
    public static RealConsul require(String variable) {
        String executable = System.getenv(variable);
        if (executable == null) {
            return skip("no " + variable + " names the executable of a real Consul");
        }
        int minorRelease = minorRelease(executable);
        return minorRelease < MIN_MINOR_RELEASE
                ? skip("a Consul before 1.10 lacks settings that are used here")
                : new RealConsul(executable, minorRelease);
    }

    private static RealConsul skip(String reason) {
        System.err.println("SKIPPED: " + reason);
        return abort(reason);
    }

    private static int minorRelease(String executable) {
        try {
            Process process = new ProcessBuilder(executable, "version").start();
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            Matcher release = RELEASE.matcher(text);
            return release.find()
                    ? 100 * (Integer.parseInt(release.group(1)) - 1) + Integer.parseInt(release.group(2))
                    : 21;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns whether the release is newer than Praetor knows, which makes {@code migrate check} warn. */
    public boolean isNewerThanKnown() {
        return ConsulRelease.NEWEST.isBefore(new ConsulRelease(1 + minorRelease / 100, minorRelease % 100));
    }

    /** Before 1.17, DNS uses the default token, and the setting {@code acl.tokens.dns} is rejected. */
    public boolean hasDnsToken() {
        return minorRelease >= 17;
    }

    public boolean hasJwtProviders() {
        return minorRelease >= 16;
    }

    /** The gRPC TLS port was added in 1.14; older versions reject the setting. */
    boolean hasGrpcTls() {
        return minorRelease >= 14;
    }
}
