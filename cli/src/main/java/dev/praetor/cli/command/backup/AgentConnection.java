package dev.praetor.cli.command.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.agent.config.SnapshotAgentConfig;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The snapshot agent's client, with a configured token or one from an auth method. Thread-safe. */
final class AgentConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent.snapshot");

    private final ClientFlags flags;
    private final SnapshotAgentConfig config;
    private final Terminal terminal;
    private volatile ConsulClient client;

    /** Logs in if an auth method is configured. Otherwise sends no request. */
    AgentConnection(ClientFlags flags, SnapshotAgentConfig config, Terminal terminal) throws ClientException {
        this.flags = flags;
        this.config = config;
        this.terminal = terminal;
        this.client = connect();
    }

    ConsulClient client() {
        return client;
    }

    /** Builds a request for the datacenter that is backed up. */
    Target inDatacenter(String path) {
        return new Target(path).withIfSet("dc", config.datacenter());
    }

    /** Identifies the cluster. Servers without an ID for backups have at least a datacenter and usually a mesh CA. */
    String owner() throws IOException {
        try {
            AgentResponse owner =
                    client.get(inDatacenter("/v1/praetor/backup-owner").with("stale", ""));
            if (owner.status() != 404 && owner.status() != 501) {
                return String.valueOf(owner.json());
            }
            AgentResponse roots =
                    client.get(inDatacenter("/v1/connect/ca/roots").with("stale", ""));
            String trustDomain = roots.status() == 200 ? Fields.text(roots.object(), "TrustDomain") : "";
            String datacenter = config.datacenter();
            if (datacenter.isEmpty()) {
                // The nearest one is the agent's own.
                Object names = client.get(new Target("/v1/catalog/datacenters")).json();
                datacenter = names instanceof List<?> list && !list.isEmpty() ? String.valueOf(list.getFirst()) : "";
            }
            return datacenter + "." + trustDomain;
        } catch (ClientException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    /** Logs in again, or rereads the token file, if a request failed because the token has expired or was deleted. */
    void renewTokenAfter(ClientException failure) {
        if (failure.code().isAclNotFound()) {
            try {
                client = connect();
            } catch (ClientException again) {
                LOG.atError().addKeyValue("error", again.getMessage()).log("Failed to get a new token");
            }
        }
    }

    private ConsulClient connect() throws ClientException {
        SnapshotAgentConfig.Login login = config.login();
        if (login.authMethod().isEmpty()) {
            return flags.connect(terminal);
        }
        byte[] body =
                json(Map.of("AuthMethod", login.authMethod(), "BearerToken", bearerToken(login), "Meta", login.meta()));
        Object token = flags.connectAnonymously(terminal)
                .send("POST", inDatacenter("/v1/acl/login"), body)
                .json();
        return flags.connect(terminal, Fields.text(Fields.object(token), "SecretID"));
    }

    private static String bearerToken(SnapshotAgentConfig.Login login) throws ClientException {
        if (login.bearerTokenFile().isEmpty()) {
            return login.bearerToken();
        }
        try {
            return new String(TextDecoder.read(Path.of(login.bearerTokenFile())), UTF_8).strip();
        } catch (IOException unreadable) {
            throw new ClientException("open " + login.bearerTokenFile() + ": " + FileErrors.reason(unreadable));
        }
    }

    static byte[] json(Map<String, ?> body) {
        return JsonWriter.encode(body, Codecs.ANY);
    }

    /** Deletes the token if it came from a login. */
    @Override
    public void close() {
        if (!config.login().authMethod().isEmpty()) {
            try {
                client.send("POST", inDatacenter("/v1/acl/logout"), new byte[0]).requireSuccess();
            } catch (ClientException failure) {
                LOG.atWarn().addKeyValue("error", failure.getMessage()).log("Failed to log out");
            }
        }
    }
}
