package dev.praetor.cli.command.history;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code history}: lists or follows the changes in the journal. */
public final class HistoryCommand extends JournalCommand {

    private final Setting<String> kind = flags.string(
            "kind",
            "",
            "Comma-separated kinds: key, node, service, check, config, token, policy, role, auth-method, binding-rule,"
                    + " trial, restore or leader, and maintenance for only the drains among the checks. The default is all"
                    + " but leader.");
    private final Setting<String> node = flags.string("node", "", "Selects a node with its services and checks.");
    private final Setting<String> since = flags.string("since", "", "Lists only the changes after this point.");
    private final Setting<String> until = flags.string("until", "", "Lists only the changes up to this point.");
    private final Setting<Long> limit = flags.integer("limit", 100, "Maximum number of records, or 0 for all.");
    private final Setting<Boolean> detailed = flags.bool("detailed", "Prints the changed lines below each record.");
    private final Setting<Boolean> diff =
            flags.bool("diff", "Prints the net change to each object instead of every record. Requires -since.");
    private final Setting<Boolean> follow = flags.bool(
            "follow",
            "Prints changes as they happen, oldest first, starting at -since or now. Resumes after an outage.");
    private final Setting<String> format =
            flags.string("format", "pretty", "Output format: pretty, or json for one object per line.");

    public HistoryCommand() {
        super("reading history", "Selects a key, node, service, config entry (KIND/NAME) or ACL object.");
    }

    @Override
    void run(ConsulClient client, Terminal terminal) throws ClientException, InterruptedException {
        validate();
        if (follow.get()) {
            // Ignores -stale: a lagging server would reject the index at which the last response ended.
            new HistoryFollower(
                            client,
                            () -> select(requests.inDatacenter(HistoryPage.PATH)),
                            change -> print(change, terminal),
                            terminal)
                    .follow(since.isGiven() ? since.get() : "0s");
        } else {
            list(client, terminal);
        }
    }

    private void validate() throws ClientException {
        if (!List.of("pretty", "json").contains(format.get())) {
            throw new ClientException("invalid -format " + Change.quote(format.get()) + ": use pretty or json");
        }
        if (limit.get() < 0) {
            throw new ClientException("invalid -limit " + limit.get() + ": must not be negative");
        }
        if (diff.get() && !since.isGiven()) {
            throw new ClientException("-diff requires -since");
        }
        if (follow.get() && (diff.get() || until.isGiven() || limit.isGiven())) {
            throw new ClientException("-follow cannot be combined with -diff, -until or -limit");
        }
    }

    private Target select(Target target) {
        if (kind.isGiven()) {
            target.with("kind", kind.get());
        }
        if (node.isGiven()) {
            target.with("node", node.get());
        }
        return names.applyTo(target);
    }

    private void list(ConsulClient client, Terminal terminal) throws ClientException {
        Target target = select(requests.read(HistoryPage.PATH, terminal));
        if (since.isGiven()) {
            target.with("since", since.get());
        }
        if (until.isGiven()) {
            target.with("until", until.get());
        }
        if (diff.get()) {
            target.with("diff", "");
        }
        long max = limit.get() == 0 ? Long.MAX_VALUE : limit.get();
        long printed = 0;
        HistoryPage page = null;
        do {
            target.with("limit", String.valueOf(Math.min(max - printed, HistoryPage.MAX_RECORDS)));
            page = page == null ? HistoryPage.first(client, target, terminal) : HistoryPage.of(client.get(target));
            if (printed == 0 && diff.get() && !until.isGiven()) {
                // Otherwise an object that changes between two pages would be left out.
                target.with("until", page.index());
            }
            page.changes().forEach(change -> print(change, terminal));
            printed += page.changes().size();
            target.with("after", page.next());
        } while (!page.next().isEmpty() && printed < max && !terminal.out().checkError());
        if (!page.next().isEmpty() && printed == max) {
            terminal.error().println("Older records are not shown. Raise -limit, or use -limit=0 for all.");
        } else if (printed == 0 && !isJson()) {
            terminal.error().println("No changes found.");
        }
    }

    private void print(Change change, Terminal terminal) {
        terminal.out().println(isJson() ? change.json() : change.summary());
        if (!isJson() && (diff.get() || detailed.get())) {
            change.printDiff(terminal.out());
        }
    }

    private boolean isJson() {
        return format.get().equals("json");
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor history [options]

              Lists the changes to keys, the catalog, config entries and ACL objects, newest
              first, with their index, time and author. A point is an index, an RFC 3339
              time, or a duration ago such as 10m or 2d. The trials of "kv sync -canary" are
              listed too, without their values.

                  $ praetor history -since=10m
                  $ praetor history -kind=key -prefix=app/ -since=1h -diff
                  $ praetor history -kind=service,check -name=web -follow

              "praetor rollback" undoes changes, and "praetor history erase" removes the
              past values of keys.\
            """);
    }
}
