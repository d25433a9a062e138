package dev.praetor.cli.command.config;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.config.entry.ConfigEntry;
import java.io.IOException;
import java.util.List;

/** {@code config delete}: deletes a config entry. */
public final class ConfigDeleteCommand implements Command {

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final Setting<String> kind = flags.string("kind", "", "Kind of the config entry.");
    private final Setting<String> name = flags.string("name", "", "Name of the config entry.");
    private final Setting<String> filename =
            flags.string("filename", "", "Config entry file to take the kind and name from.");
    private final Setting<Boolean> cas =
            flags.bool("cas", "Deletes the entry only if its ModifyIndex equals -modify-index (check-and-set).");
    private final Setting<Long> modifyIndex =
            flags.unsigned("modify-index", "Expected ModifyIndex of the entry. Requires -cas.");
    private final ScopedRequests requests = ScopedRequests.forNamespace(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parse(arguments, terminal);
        String usageError = validate();
        if (!usageError.isEmpty()) {
            return terminal.fail(usageError);
        }
        String path = kind.get() + "/" + name.get();
        if (!filename.get().isEmpty()) {
            try {
                ConfigEntry entry = EntryFile.read(filename.get(), terminal.in());
                path = entry.kind() + "/" + entry.name();
            } catch (IOException unreadable) {
                return terminal.fail(unreadable.getMessage());
            }
        }
        return delete(requests.connect(terminal), path, terminal);
    }

    private String validate() {
        if (!filename.get().isEmpty()) {
            return kind.get().isEmpty() && name.get().isEmpty()
                    ? validateIndex()
                    : "filename can't be used with kind or name";
        }
        if (kind.get().isEmpty()) {
            return "Must specify the -kind " + (name.get().isEmpty() ? "or -filename " : "") + "parameter";
        }
        return name.get().isEmpty() ? "Must specify the -name parameter" : validateIndex();
    }

    private String validateIndex() {
        if (cas.get() && modifyIndex.get() == 0) {
            return "Must specify a -modify-index greater than 0 with -cas";
        }
        return modifyIndex.get() != 0 && !cas.get() ? "Cannot specify -modify-index without -cas" : "";
    }

    private int delete(ConsulClient client, String path, Terminal terminal) {
        Target target = requests.target("/v1/config/" + path, terminal);
        if (cas.get()) {
            target.with("cas", Long.toUnsignedString(modifyIndex.get()));
        }
        try {
            String response = client.delete(target).requireSuccess().text();
            if (cas.get() && !response.contains("true")) {
                return terminal.fail("Config entry not deleted: " + path);
            }
        } catch (ClientException e) {
            return terminal.fail("Error deleting config entry " + path + ": " + e.getMessage());
        }
        terminal.out().println("Config entry deleted: " + path);
        return 0;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor config delete [options] -kind KIND -name NAME

              Deletes a config entry. The command succeeds even if the entry does not exist.

                  $ praetor config delete -kind service-defaults -name web
                  $ praetor config delete -filename web.hcl\
            """);
    }
}
