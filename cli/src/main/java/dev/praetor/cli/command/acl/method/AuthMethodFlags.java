package dev.praetor.cli.command.acl.method;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.JsonMismatch;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The flags for an auth method's fields. */
final class AuthMethodFlags {

    private static final String KUBERNETES = " Required for type kubernetes.";

    private final Setting<String> displayName;
    private final Setting<String> description;
    private final Setting<Duration> maxTokenTtl;
    private final Setting<String> locality;
    private final Setting<String> config;
    private final Setting<String> host;
    private final Setting<String> caCert;
    private final Setting<String> serviceAccountJwt;

    AuthMethodFlags(FlagSet flags, String configUsage) {
        displayName = flags.string("display-name", "", "Name to show for the auth method in user interfaces.");
        description = flags.string("description", "", "Description of the auth method.");
        maxTokenTtl =
                flags.duration("max-token-ttl", Duration.ZERO, "Lifetime of the tokens that the auth method issues.");
        locality = flags.string("token-locality", "", "Whether issued tokens are local (the default) or global.");
        config = flags.string("config", "", configUsage);
        host = flags.string("kubernetes-host", "", "URL of the Kubernetes API server." + KUBERNETES);
        caCert = flags.string(
                "kubernetes-ca-cert",
                "",
                "CA certificate of the Kubernetes API server, in PEM format. Use @FILE to read a file." + KUBERNETES);
        serviceAccountJwt = flags.string(
                "kubernetes-service-account-jwt",
                "",
                "Service account JWT with which the servers call the TokenReview API to verify logins." + KUBERNETES);
    }

    /** Copies the flags that are set into an auth method, except for its configuration. */
    void applyTo(Map<String, @Nullable Object> method) {
        Fields.putIfSet(method, "DisplayName", displayName.get());
        Fields.putIfSet(method, "Description", description.get());
        Fields.putIfSet(method, "TokenLocality", locality.get());
        if (maxTokenTtl.get().isPositive()) {
            method.put("MaxTokenTTL", GoDuration.format(maxTokenTtl.get()));
        }
    }

    boolean hasConfig() {
        return !config.get().isEmpty();
    }

    boolean hasKubernetes() {
        return !host.get().isEmpty()
                || !caCert.get().isEmpty()
                || !serviceAccountJwt.get().isEmpty();
    }

    /**
     * Parses {@code -config}. Returns null for a JSON null.
     *
     * @param failure the error message prefix, used if the value is not a JSON object
     */
    @Nullable
    Map<String, @Nullable Object> config(Terminal terminal, String failure) throws AclFailure {
        String text;
        try {
            text = DataArgument.text(config.get(), terminal.in());
        } catch (IOException e) {
            throw new AclFailure("Error loading configuration file: " + e.getMessage());
        }
        try {
            Object tree = JsonTree.parse(text.getBytes(StandardCharsets.UTF_8));
            if (tree != null && !(tree instanceof Map)) {
                throw JsonMismatch.of(tree, "value of type map[string]interface {}");
            }
            return tree == null ? null : Fields.object(tree);
        } catch (JsonSyntaxException e) {
            throw new AclFailure(failure + ": " + e.messageWithPosition());
        }
    }

    /** Copies the Kubernetes flags into a configuration. */
    void applyKubernetesTo(Map<String, @Nullable Object> config, Terminal terminal) throws AclFailure {
        Fields.putIfSet(config, "Host", host.get());
        try {
            Fields.putIfSet(config, "CACert", DataArgument.text(caCert.get(), terminal.in()));
        } catch (IOException e) {
            throw new AclFailure("Invalid '-kubernetes-ca-cert' value: " + e.getMessage());
        }
        Fields.putIfSet(config, "ServiceAccountJWT", serviceAccountJwt.get());
    }

    /** Throws if any of the Kubernetes flags is missing. */
    void requireKubernetes() throws AclFailure {
        require("kubernetes-host", host);
        require("kubernetes-ca-cert", caCert);
        require("kubernetes-service-account-jwt", serviceAccountJwt);
    }

    private static void require(String name, Setting<String> setting) throws AclFailure {
        if (setting.get().isEmpty()) {
            throw new AclFailure("Missing required '-" + name + "' flag");
        }
    }
}
