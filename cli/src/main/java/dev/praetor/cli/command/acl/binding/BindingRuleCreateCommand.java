package dev.praetor.cli.command.acl.binding;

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

/** {@code acl binding-rule create}. */
public final class BindingRuleCreateCommand extends AclCommand {

    static final String META = "Also shows each binding rule's Raft indexes.";

    private final Setting<String> method =
            flags.string("method", "", "Name of the auth method that the rule belongs to. Required.");
    private final BindingFlags binding = new BindingFlags(flags);
    private final AclOutput output = new AclOutput(flags, META);

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        AclFailure.requireFlag("method", method.get());
        AclFailure.requireFlag("bind-type", binding.type().get());
        AclFailure.requireFlag("bind-name", binding.name().get());
        if (binding.hasVariables() && !binding.type().get().equals(BindingFlags.TEMPLATED)) {
            throw AclFailure.withHelp("Cannot specify -bind-vars when -bind-type is not templated-policy");
        }
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        Map<String, @Nullable Object> rule = new LinkedHashMap<>();
        rule.put("AuthMethod", method.get());
        rule.put("BindType", binding.type().get());
        binding.applyTo(rule);
        rule.put("BindVars", binding.variables());
        output.print(
                agent,
                agent.write(new Target("/v1/acl/binding-rule"), rule, "Failed to create new binding rule"),
                new BindingRuleView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl binding-rule create [options]

              Creates a binding rule for an auth method. Logins that match the selector
              receive the service identity, role or other grant that you specify with the
              flags -bind-type and -bind-name. The name can refer to identity attributes
              with ${...}.

                  $ praetor acl binding-rule create -method=minikube \\
                        -bind-name='k8s-${serviceaccount.name}' \\
                        -selector='serviceaccount.namespace==default'\
            """);
    }
}
