package dev.praetor.cli.command.config;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.config.AnyEntryCodec;
import dev.praetor.model.config.batch.HttpRouteWarnings;
import dev.praetor.model.config.batch.MetaWarnings;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** {@code config write}: creates or replaces a config entry. */
public final class ConfigWriteCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<Boolean> cas = flags.bool(
            "cas",
            "Writes the entry only if its ModifyIndex equals -modify-index (check-and-set). With index 0,"
                    + " the entry must not exist yet.");
    private final Setting<Long> modifyIndex =
            flags.unsigned("modify-index", "Expected ModifyIndex of the entry, for -cas.");
    private final Setting<Boolean> atomic = flags.bool(
            "atomic", "Writes the entries of several files in one transaction, and validates only the result.");
    private final Setting<Boolean> dryRun = flags.bool(
            "dry-run",
            "Validates the entries of one or more files and shows which proxies would change, without writing.");
    private final ScopedRequests requests = ScopedRequests.forNamespace(flags);

    public ConfigWriteCommand() {
        flags.extensions("atomic", "dry-run");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (modifyIndex.get() != 0 && !cas.get()) {
            return terminal.fail("Cannot specify -modify-index without -cas, because the write would be unconditional");
        }
        if ((atomic.get() || dryRun.get()) && !rest.isEmpty()) {
            return cas.get()
                    ? terminal.fail("-cas cannot be combined with -atomic or -dry-run")
                    : new BatchWrite(rest, dryRun.get(), terminal).run(requests);
        }
        if (rest.size() != 1) {
            return terminal.fail("Must provide exactly one positional argument to specify the config entry to write");
        }
        ConfigEntry entry;
        try {
            entry = EntryFile.read(rest.getFirst(), terminal.in());
        } catch (IOException unreadable) {
            return terminal.fail(unreadable.getMessage());
        }
        return write(requests.connect(terminal), entry, terminal);
    }

    private int write(ConsulClient client, ConfigEntry entry, Terminal terminal) {
        String name = entry.kind() + "/" + entry.name();
        Target target = requests.target("/v1/config", terminal);
        if (cas.get()) {
            target.with("cas", Long.toUnsignedString(modifyIndex.get()));
        }
        try {
            boolean written = client.put(target, JsonWriter.encode(entry, AnyEntryCodec.INSTANCE))
                    .isTrue();
            if (!written) {
                return terminal.fail("Config entry not updated: " + name);
            }
        } catch (ClientException e) {
            return terminal.fail("Error writing config entry " + name + ": " + e.getMessage());
        }
        terminal.out().println("Config entry written: " + name);
        Stream.concat(HttpRouteWarnings.of(entry).stream(), MetaWarnings.of(entry).stream())
                .forEach(warning -> terminal.error().println("Warning: " + warning));
        return 0;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor config write [options] <configuration>

              Creates or replaces a config entry from an HCL or JSON file. Use - to read
              from standard input. An existing entry with the same kind and name is
              replaced, not merged.

                  $ praetor config write web.hcl

              Several files need -atomic or -dry-run. Use them for entries that are valid
              only together, such as the protocols of services that a resolver links.

                  $ praetor config write -dry-run web.hcl api.hcl
                  $ praetor config write -atomic web.hcl api.hcl\
            """);
    }
}
