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
    private final Setting<String> method = flags.string("method", "", "Name of the auth method to login to.");
    private final Setting<String> sinkFile =
            flags.string("token-sink-file", "", "The most recent token's SecretID is kept up to date in this file.");
    private final Setting<Map<String, String>> meta = flags.assignments(
            "meta",
            "Metadata to set on the token, formatted as key=value. This flag may be specified multiple times to set"
                    + " multiple meta fields.");
    private final BearerFlags bearer = new BearerFlags(flags);
    private final ScopedRequests requests = new ScopedRequests(flags, 2);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest == null) {
            return 1;
        }
        try {
            if (!rest.isEmpty()) {
                throw new LoginException("Should have no non-flag arguments.");
            }
            require("method", method);
            require("token-sink-file", sinkFile);
            String credential = bearer.read(terminal);
            login(credential, terminal);
            return 0;
        } catch (LoginException e) {
            terminal.error().println(e.getMessage());
            return 1;
        }
    }

    private static void require(String name, Setting<String> setting) throws LoginException {
        if (setting.get().isEmpty()) {
            throw new LoginException("Missing required '-" + name + "' flag");
        }
    }

    private void login(String credential, Terminal terminal) throws LoginException {
        ConsulClient client;
        try {
            client = requests.connectAnonymously(terminal);
        } catch (ClientException e) {
            throw new LoginException("Error connecting to Consul agent: " + e.getMessage());
        }
        try (TokenSink sink = TokenSink.open(sinkFile.get())) {
            sink.commit(requestToken(client, credential, terminal));
        } catch (IOException e) {
            throw new LoginException("Error writing token to file sink: " + e.getMessage());
        }
    }

    private String requestToken(ConsulClient client, String credential, Terminal terminal) throws LoginException {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("AuthMethod", method.get());
        body.put("BearerToken", credential);
        if (!meta.get().isEmpty()) {
            body.put("Meta", meta.get());
        }
        try {
            byte[] json = IndentedJson.compact(body);
            Object response = client.send("POST", requests.target("/v1/acl/login", terminal), json)
                    .json();
            String token = Fields.text(Fields.object(response), "SecretID");
            if (token.isEmpty()) {
                throw new ClientException("the response contains no token");
            }
            return token;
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

              Run "praetor logout" to delete the token when you are done.\
            """);
    }
}
