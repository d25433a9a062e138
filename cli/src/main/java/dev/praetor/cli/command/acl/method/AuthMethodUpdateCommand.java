package dev.praetor.cli.command.acl.method;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl auth-method update}. */
public final class AuthMethodUpdateCommand extends AclCommand {

    private final Setting<String> name = flags.string("name", "", "Name of the auth method to update.");
    private final AuthMethodFlags fields = new AuthMethodFlags(
            flags,
            "New configuration as JSON, which replaces the current one. Use @FILE to read a file, or - "
                    + "for standard input.");
    private final Setting<Boolean> noMerge = flags.bool(
            "no-merge",
            "Replaces the whole auth method instead of merging. Omitted fields are cleared; the name and "
                    + "type are kept.");
    private final AclOutput output = new AclOutput(flags, AuthMethodCreateCommand.META);

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        if (name.get().isEmpty()) {
            throw new AclFailure("Cannot update an auth method without specifying the -name parameter");
        }
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        Target target = AuthMethodReadCommand.target(name.get());
        Map<String, @Nullable Object> current = agent.require(
                target,
                "Error when retrieving current auth method",
                "Auth method not found with name \"" + name.get() + "\"");
        Map<String, @Nullable Object> method = new LinkedHashMap<>(noMerge.get() ? Map.of() : current);
        method.put("Name", name.get());
        method.put("Type", current.get("Type"));
        fields.applyTo(method);
        method.put("Config", config(method, agent));
        output.print(
                agent,
                agent.write(target, method, "Error updating auth method \"" + name.get() + "\""),
                new AuthMethodView());
    }

    private @Nullable Object config(Map<String, @Nullable Object> method, AclAgent agent) throws AclFailure {
        if (fields.hasConfig() && fields.hasKubernetes()) {
            throw new AclFailure("Cannot use command line arguments with '-config' flag");
        }
        if (fields.hasConfig()) {
            return fields.config(agent.terminal(), "Error parsing JSON for auth method config");
        }
        if (!Fields.text(method, "Type").equals("kubernetes")) {
            return method.get("Config");
        }
        if (noMerge.get()) {
            fields.requireKubernetes();
        }
        Map<String, @Nullable Object> config = new LinkedHashMap<>(Fields.object(method.get("Config")));
        fields.applyKubernetesTo(config, agent.terminal());
        return config;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl auth-method update -name NAME [options]

              Updates an auth method. Fields that you omit keep their values, unless you
              pass -no-merge, which clears them. -config always replaces the whole
              configuration.

                  $ praetor acl auth-method update -name=ci -max-token-ttl=1h\
            """);
    }
}
