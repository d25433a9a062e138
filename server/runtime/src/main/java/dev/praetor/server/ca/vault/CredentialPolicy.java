package dev.praetor.server.ca.vault;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.RedactedUrl;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConfigurationBuilder;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.server.ca.provider.ConfigValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a CA configuration from an API caller may use this server's credential files and AWS identity. A
 * configuration is checked when it is stored, so an upgrade cannot stop a working CA. A restore never fails this check;
 * it marks the configuration to be checked before each use instead. Thread-safe.
 */
public final class CredentialPolicy {

    private static final String UNTRUSTED = "PraetorCheckCredentialFiles";

    private static final List<String> DEFAULT_DIRECTORIES = List.of(
            "/var/run/secrets/kubernetes.io/serviceaccount",
            "/run/secrets/kubernetes.io/serviceaccount",
            "/var/run/secrets/vault",
            "/run/secrets/vault");

    private final ConnectSettings settings;
    private final Map<String, String> environment;

    /**
     * The credentials that a configuration uses, and their recipient.
     *
     * @param files paths by purpose, so that a permitted TLS key cannot be sent as a token
     */
    private record Use(
            String address,
            boolean skipVerify,
            String serverName,
            Map<String, String> files,
            @Nullable AwsLogin aws) {

        static final Use NONE = new Use("", false, "", Map.of(), null);

        boolean usesAwsIdentity() {
            return aws != null && aws.usesServerIdentity();
        }

        Map<String, String> awsParams() {
            return aws == null ? Map.of() : aws.restrictedParams();
        }

        boolean hasRecipientOf(Use other) {
            return address.equals(other.address)
                    && serverName.equals(other.serverName)
                    && (skipVerify || !other.skipVerify);
        }

        boolean has(String purpose, String file) {
            return file.equals(files.get(purpose));
        }
    }

    public CredentialPolicy(ConnectSettings settings, Map<String, String> environment) {
        this.settings = settings;
        this.environment = environment;
    }

    /**
     * Throws {@link RpcException} if a configuration is not allowed.
     *
     * @param stored the current configuration, whose files remain allowed for its own address
     */
    public void check(CAConfiguration requested, @Nullable CAConfiguration stored) {
        check(requested, stored, false);
    }

    /**
     * @param restored whether it comes from a snapshot or takeover, which only a management token can start. It may then
     *     use any Vault if this server names none, so that a rebuilt cluster signs certificates without further steps
     */
    private void check(CAConfiguration requested, @Nullable CAConfiguration stored, boolean restored) {
        Use wanted = use(requested);
        Use current = stored == null || isUntrusted(stored) ? Use.NONE : use(stored);
        Use configured = read(settings.config());
        Use ambient = read(Map.of());
        boolean anyRecipient = restored && configured.address().isEmpty();
        wanted.files().forEach((purpose, file) -> {
            if (current.has(purpose, file) && current.hasRecipientOf(wanted)) {
                return;
            }
            boolean offered = ambient.has(purpose, file)
                    || Stream.concat(DEFAULT_DIRECTORIES.stream(), settings.credentialDirectories().stream())
                            .anyMatch(directory -> contains(directory, file));
            if (offered && anyRecipient) {
                return;
            }
            if (!offered && !configured.has(purpose, file) && !current.has(purpose, file)) {
                throw new RpcException("the Vault credential " + GoQuote.quote(file)
                        + " is not a file in an allowed directory; add its directory to"
                        + " connect.ca_credential_dirs on the servers");
            }
            if (!configured.hasRecipientOf(wanted) && !ambient.hasRecipientOf(wanted)) {
                throw wrongRecipient("the Vault credential " + GoQuote.quote(file), wanted);
            }
        });
        checkAws(
                wanted,
                current,
                configured,
                anyRecipient || configured.hasRecipientOf(wanted) || ambient.hasRecipientOf(wanted));
    }

    /** The server's AWS identity is offered like a file in an allowed directory. */
    private static void checkAws(Use wanted, Use current, Use configured, boolean allowedRecipient) {
        if (wanted.usesAwsIdentity()
                && !allowedRecipient
                && !(current.usesAwsIdentity() && current.hasRecipientOf(wanted))) {
            throw wrongRecipient("the server's AWS identity", wanted);
        }
        // The parameters are compared together and with their credential, because each changes what the others do.
        boolean known = wanted.awsParams().isEmpty()
                || Stream.of(configured, current)
                        .anyMatch(other -> other.awsParams().equals(wanted.awsParams())
                                && other.aws() != null
                                && wanted.aws() != null
                                && other.aws().files().equals(wanted.aws().files())
                                && (other.hasRecipientOf(wanted)
                                        || other.address().isEmpty()));
        if (!known) {
            throw new RpcException(
                    "the AWS login's " + String.join(" and ", wanted.awsParams().keySet())
                            + " may not be chosen through the API; put the same Address and auth method in the servers'"
                            + " connect.ca_config, or set access_key and secret_key");
        }
    }

    private static RpcException wrongRecipient(String credential, Use wanted) {
        return new RpcException(credential + " may not be used with " + GoQuote.quote(RedactedUrl.of(wanted.address()))
                + "; Address, TLSServerName and TLSSkipVerify must match the servers'"
                + " connect.ca_config, or their VAULT_ADDR and related variables");
    }

    /** Returns a snapshot's configuration, marked for {@link #checkBeforeUse} if it is not allowed. */
    public CAConfiguration admitRestored(CAConfiguration restored, @Nullable CAConfiguration stored) {
        try {
            check(restored, stored, true);
            return restored;
        } catch (RpcException denied) {
            Map<String, @Nullable Object> marked = new TreeMap<>();
            if (restored.config() != null) {
                marked.putAll(restored.config());
            }
            marked.put(UNTRUSTED, true);
            return CAConfigurationBuilder.from(restored).config(marked).build();
        }
    }

    /** Throws {@link RpcException} if a restored configuration is still not allowed. */
    public void checkBeforeUse(CAConfiguration config) {
        if (isUntrusted(config)) {
            check(config, null, true);
        }
    }

    private static boolean isUntrusted(CAConfiguration config) {
        return config.config() != null && config.config().containsKey(UNTRUSTED);
    }

    private Use use(CAConfiguration config) {
        return config.provider().equals(CAConfiguration.VAULT) ? read(config.config()) : Use.NONE;
    }

    private Use read(@Nullable Map<String, ?> config) {
        ConfigValues values = new ConfigValues(config);
        try {
            VaultSettings.Tls tls = VaultSettings.Tls.read(values, environment);
            Map<?, ?> auth = VaultSettings.authMethod(values);
            Map<String, String> files = new TreeMap<>();
            VaultAuth login = auth == null ? null : VaultAuth.read(new ConfigValues(auth));
            if (login != null) {
                files.putAll(login.files());
            }
            if (!tls.certFile().isEmpty()) {
                files.put("CertFile", tls.certFile());
            }
            if (!tls.keyFile().isEmpty()) {
                files.put("KeyFile", tls.keyFile());
            }
            return new Use(
                    VaultSettings.address(values, environment),
                    tls.skipVerify(),
                    tls.serverName(),
                    files,
                    login == null ? null : login.aws());
        } catch (RpcException invalid) {
            // The provider fails with the same error on every server, before it reads a file.
            return Use.NONE;
        }
    }

    /** The path must be inside both as written and after resolving links, which Kubernetes uses within a volume. */
    private static boolean contains(String directory, String file) {
        try {
            Path parent = Path.of(directory).toAbsolutePath().normalize();
            Path path = Path.of(file);
            return !directory.isEmpty()
                    && path.equals(path.normalize())
                    && path.startsWith(parent)
                    && path.toRealPath().startsWith(parent.toRealPath())
                    && Files.isRegularFile(path);
        } catch (IOException | InvalidPathException unusable) {
            return false;
        }
    }
}
