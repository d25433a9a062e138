package dev.praetor.cli.command.config;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.config.AnyEntryCodec;
import dev.praetor.model.config.batch.ConfigBatchResponse;
import dev.praetor.model.config.batch.ConfigBatchResponseCodec;
import dev.praetor.model.config.batch.EntryOutcome;
import dev.praetor.model.config.batch.ProxyChange;
import dev.praetor.model.config.batch.ProxyImpact;
import dev.praetor.model.config.batch.ResourceChange;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code config write} with {@code -atomic} or {@code -dry-run}. */
final class BatchWrite {

    private static final int CONFLICT = 409;

    private final List<String> files;
    private final boolean dryRun;
    private final Terminal terminal;

    BatchWrite(List<String> files, boolean dryRun, Terminal terminal) {
        this.files = files;
        this.dryRun = dryRun;
        this.terminal = terminal;
    }

    /** Returns the exit code. */
    int run(ScopedRequests requests) {
        List<ConfigEntry> entries = read();
        if (entries == null) {
            return 1;
        }
        ConsulClient client = requests.connect(terminal);
        Target target = requests.target("/v1/praetor/config", terminal);
        if (dryRun) {
            target.with("dry-run", "true");
        }
        try {
            AgentResponse response =
                    client.put(target, JsonWriter.encode(entries, Codecs.list(AnyEntryCodec.INSTANCE)));
            if (response.status() == 404) {
                return terminal.fail("The agent does not support -atomic or -dry-run; upgrade it");
            }
            byte[] body = (response.status() == CONFLICT ? response : response.requireSuccess()).body();
            return report(JsonReader.decodeWhole(body, ConfigBatchResponseCodec.INSTANCE, JsonMode.LENIENT));
        } catch (ClientException | JsonException e) {
            return terminal.fail("Error " + (dryRun ? "checking" : "writing") + " config entries: " + e.getMessage());
        }
    }

    /** Returns the entries, or null after reporting every file that cannot be read. */
    private @Nullable List<ConfigEntry> read() {
        List<ConfigEntry> entries = new ArrayList<>();
        for (String file : files) {
            try {
                entries.add(EntryFile.read(file, terminal.in()));
            } catch (IOException unreadable) {
                terminal.error().println(label(file) + ": " + unreadable.getMessage());
            }
        }
        return entries.size() == files.size() ? entries : null;
    }

    private int report(ConfigBatchResponse response) {
        List<EntryOutcome> outcomes = Objects.requireNonNullElse(response.entries(), List.of());
        if (outcomes.size() != files.size()) {
            throw new JsonException("the response has " + outcomes.size() + " entries instead of " + files.size());
        }
        boolean rejected = response.rejected();
        for (int position = 0; position < outcomes.size(); position++) {
            EntryOutcome outcome = outcomes.get(position);
            String name = outcome.kind() + "/" + outcome.name();
            String location = label(files.get(position)) + " (" + name + "): ";
            if (!outcome.error().isEmpty()) {
                terminal.error().println("Error in " + location + outcome.error());
            } else if (!rejected) {
                terminal.out().println("Config entry " + verb(outcome.change()) + ": " + name);
            }
            each(outcome.warnings()).forEach(warning -> terminal.error().println("Warning in " + location + warning));
        }
        if (rejected) {
            return terminal.fail("No config entries were written.");
        }
        if (response.impact() != null) {
            report(response.impact());
        }
        if (dryRun) {
            terminal.out().println("Dry run: no config entries were written.");
        }
        return 0;
    }

    private String verb(String change) {
        if (change.equals(EntryOutcome.NONE)) {
            return "unchanged";
        }
        return !dryRun ? "written" : change.equals(EntryOutcome.CREATE) ? "would be created" : "would be updated";
    }

    private void report(ProxyImpact impact) {
        List<ProxyChange> proxies = each(impact.proxies());
        for (ProxyChange proxy : proxies) {
            terminal.out()
                    .println("\nProxy " + proxy.id() + " of " + proxy.service() + " on node " + proxy.node() + ":");
            for (ResourceChange resource : each(proxy.resources())) {
                terminal.out()
                        .println("  " + resource.change() + " " + resource.type() + " " + resource.name()
                                + (resource.closesConnections() ? " (closes connections)" : ""));
                each(resource.fields()).forEach(field -> terminal.out().println("    " + field));
            }
            each(proxy.problems()).forEach(problem -> terminal.out().println("  problem: " + problem));
        }
        long closing = proxies.stream()
                .filter(proxy -> each(proxy.resources()).stream().anyMatch(ResourceChange::closesConnections))
                .count();
        terminal.out()
                .println("\nProxies: " + impact.checked() + " checked, " + proxies.size() + " would change, "
                        + closing + " would close connections"
                        + (impact.skipped() == 0
                                ? "."
                                : ", " + impact.skipped() + " skipped because of the dry run's limits."));
    }

    private static String label(String file) {
        return file.equals("-") ? "standard input" : file;
    }

    private static <T> List<T> each(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }
}
