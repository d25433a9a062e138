package dev.praetor.cli.command.acl.method;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl auth-method create}. */
public final class AuthMethodCreateCommand extends AclCommand {

    static final String META = "Also shows the auth method's Raft indexes.";

    private final Setting<String> type =
            flags.string("type", "", "Type of the auth method: kubernetes, jwt or aws-iam. Required.");
    private final Setting<String> name = flags.string("name", "", "Name of the auth method. Required.");
    private final AuthMethodFlags fields = new AuthMethodFlags(
            flags, "Auth method configuration as JSON. Use @FILE to read a file, or - for standard input.");
    private final AclOutput output = new AclOutput(flags, META);

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        AclFailure.requireFlag("type", type.get());
        AclFailure.requireFlag("name", name.get());
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        Map<String, @Nullable Object> method = new LinkedHashMap<>();
        method.put("Name", name.get());
        method.put("Type", type.get());
        fields.applyTo(method);
        method.put("Config", config(agent));
        output.print(
                agent,
                agent.write(new Target("/v1/acl/auth-method"), method, "Failed to create new auth method"),
                new AuthMethodView());
    }

    private @Nullable Map<String, @Nullable Object> config(AclAgent agent) throws AclFailure {
        if (fields.hasConfig()) {
            if (fields.hasKubernetes()) {
                throw new AclFailure("Cannot use command line arguments with '-config' flags");
            }
            return fields.config(agent.terminal(), "Error parsing JSON configuration file");
        }
        if (!type.get().equals("kubernetes")) {
            return null;
        }
        fields.requireKubernetes();
        Map<String, @Nullable Object> config = new LinkedHashMap<>();
        fields.applyKubernetesTo(config, agent.terminal());
        return config;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl auth-method create -name NAME -type TYPE [options]

              Creates an auth method, which lets clients log in with a credential from
              another system. TYPE is kubernetes, jwt or aws-iam. Add binding rules to grant
              permissions to the tokens that it issues.

                  $ praetor acl auth-method create -type=jwt -name=ci -config=@ci.json
                  $ praetor acl auth-method create -type=kubernetes -name=minikube \\
                        -kubernetes-host=https://192.0.2.42:8443 \\
                        -kubernetes-ca-cert=@ca.pem -kubernetes-service-account-jwt="$JWT"\
            """);
    }
}
