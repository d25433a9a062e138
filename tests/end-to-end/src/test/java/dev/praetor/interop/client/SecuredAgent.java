package dev.praetor.interop.client;

import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.client.PraetorClient;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A dev agent that denies by default and also serves HTTPS to clients with a certificate. */
final class SecuredAgent implements AutoCloseable {
    static final String ROOT_TOKEN = "7d1c6f0e-58a2-4b7e-9c11-0f3a5b6c7d8e";

    private final Path directory;
    private final int httpsPort = Ports.free(1).get(0);
    private final TestAgent agent;
    private final PraetorClient admin;

    SecuredAgent(String executable, Path directory) {
        this.directory = directory;
        ExternalProgram.run(directory, Map.of(), executable, "tls", "ca", "create");
        ExternalProgram.run(directory, Map.of(), executable, "tls", "cert", "create", "-server");
        String settings = """
            enable_script_checks = true
            limits { http_max_conns_per_client = 1000 }
            node_meta { zone = "a" }
            ports { https = %d }
            tls { https { ca_file = "%s", cert_file = "%s", key_file = "%s", verify_incoming = true } }
            acl { enabled = true, default_policy = "deny", tokens { initial_management = "%s", agent = "%5$s" } }
            """.formatted(httpsPort, ca(), certificate(), key(), ROOT_TOKEN);
        agent = TestAgent.launch(executable, directory, List.of("-dev", "-hcl", settings));
        admin = builder().token(ROOT_TOKEN).build();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .until(() -> !admin.services().instances("consul").isEmpty());
        } catch (RuntimeException failure) {
            close();
            throw new IllegalStateException("the agent did not start", failure);
        }
    }

    /**
     * Returns a builder without a token. Its timeout is so long that only a failure that is not retried ends a call.
     */
    PraetorClient.Builder builder() {
        return PraetorClient.builder().addresses(url()).token("").timeout(Duration.ofMinutes(2));
    }

    /** Returns a client with the management token. */
    PraetorClient admin() {
        return admin;
    }

    /** Creates a policy and returns the secret of a token that has only this policy. */
    String token(String policy, String rules) {
        admin.acl().putPolicy(policy, rules);
        return admin.acl().createToken(policy, policy).secretId();
    }

    String url() {
        return agent.url();
    }

    int httpPort() {
        return agent.httpPort();
    }

    int httpsPort() {
        return httpsPort;
    }

    Path ca() {
        return directory.resolve("consul-agent-ca.pem");
    }

    /** Returns the server's certificate, which is also valid for clients. */
    Path certificate() {
        return directory.resolve("dc1-server-consul-0.pem");
    }

    Path key() {
        return directory.resolve("dc1-server-consul-0-key.pem");
    }

    @Override
    public void close() {
        admin.close();
        agent.close();
    }
}
