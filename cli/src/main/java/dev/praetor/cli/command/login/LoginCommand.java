package dev.praetor.cli.command.login;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code login}: exchanges a credential from another system for an ACL token. */
public final class LoginCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<String> method = flags.string("method", "", "Auth method that checks the credential.");
    private final Setting<String> sinkFile =
            flags.string("token-sink-file", "", "Writes the new token's secret to this file.");
    private final Setting<Map<String, String>> meta =
            flags.assignments("meta", "Adds key=value metadata to the token. Repeatable.");
    private final Setting<String> type = flags.string("type", "", "Auth method type, such as oidc. Optional.");
    private final Setting<String> callbackAddress = flags.string(
            "oidc-callback-listen-addr",
            "localhost:8550",
            "The address on which to wait for the browser's redirect with -type=oidc.");
    private final BearerFlags bearer = new BearerFlags(flags);
    private final ScopedRequests requests = ScopedRequests.forNamespace(flags);

    public LoginCommand() {
        flags.extensions("oidc-callback-listen-addr");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        try {
            if (!rest.isEmpty()) {
                throw new LoginException("Should have no non-flag arguments.");
            }
            require("method", method);
            require("token-sink-file", sinkFile);
            if (type.get().equals("oidc")) {
                bearer.requireUnset();
                login(
                        terminal,
                        agent -> new OidcLogin(agent, terminal).run(method.get(), meta.get(), callbackAddress.get()));
            } else {
                String credential = bearer.read(terminal);
                login(terminal, agent -> exchange(agent, credential));
            }
            return 0;
        } catch (LoginException e) {
            return terminal.fail(e.getMessage());
        }
    }

    private static void require(String name, Setting<String> setting) throws LoginException {
        if (setting.get().isEmpty()) {
            throw new LoginException("Missing required '-" + name + "' flag");
        }
    }

    /** Obtains the secret of a new token from the agent. */
    @FunctionalInterface
    private interface Flow {
        String run(AgentCalls agent) throws LoginException;
    }

    private void login(Terminal terminal, Flow flow) throws LoginException {
        ConsulClient client;
        try {
            client = requests.connectAnonymously(terminal);
        } catch (ClientException e) {
            throw new LoginException("Error connecting to Consul agent: " + e.getMessage());
        }
        try (TokenSink sink = TokenSink.open(sinkFile.get())) {
            sink.commit(flow.run((path, body, field) -> post(client, path, body, field, terminal)));
        } catch (IOException e) {
            throw new LoginException("Error writing token to file sink: " + e.getMessage());
        }
    }

    private String exchange(AgentCalls agent, String credential) throws LoginException {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("AuthMethod", method.get());
        body.put("BearerToken", credential);
        if (!meta.get().isEmpty()) {
            body.put("Meta", meta.get());
        }
        return agent.post("/v1/acl/login", body, "SecretID");
    }

    private String post(ConsulClient client, String path, Map<String, Object> body, String field, Terminal terminal)
            throws LoginException {
        try {
            byte[] json = IndentedJson.compact(body);
            Object response =
                    client.send("POST", requests.target(path, terminal), json).json();
            String value = Fields.text(Fields.object(response), field);
            if (value.isEmpty()) {
                throw new ClientException("the response contains no " + (field.equals("SecretID") ? "token" : field));
            }
            return value;
        } catch (ClientException e) {
            throw new LoginException("Error logging in: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor login [options]

              Logs in with an auth method and writes the new ACL token to a file that you
              can pass to -token-file. The credential comes from a bearer token file, such
              as a Kubernetes service account token:

                  $ praetor login -method=minikube -token-sink-file=token \\
                        -bearer-token-file=/var/run/secrets/kubernetes.io/serviceaccount/token
                  $ praetor members -token-file=token

              With an OIDC auth method, you sign in with your browser instead:

                  $ praetor login -type=oidc -method=okta -token-sink-file=token

              Run "praetor logout" to delete the token when you are done.\
            """);
    }
}
