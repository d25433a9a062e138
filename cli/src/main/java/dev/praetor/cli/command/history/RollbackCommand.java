package dev.praetor.cli.command.history;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.PraetorFeatures;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code rollback}: prints the writes that restore keys or a config entry, and applies exactly those with {@code -yes}.
 */
public final class RollbackCommand extends JournalCommand {

    private final Setting<String> kind = flags.string("kind", "key", "The kind of object: key or config.");
    private final Setting<Boolean> all = flags.bool("all", "Selects every key.");
    private final Setting<String> to = flags.string(
            "to", "", "The point to restore: an index, an RFC 3339 time, or a duration ago such as 10m. Required.");
    private final Setting<Long> cas = flags.unsigned(
            "cas", "Fails if a selected object changed after this index. A run without -yes prints the value to use.");
    private final Setting<Boolean> yes = flags.bool("yes", "Applies the changes instead of only printing them.");
    private final Setting<Boolean> showValues =
            flags.bool("diff", "Prints the changed lines of keys, including any secrets, instead of their number.");

    /** The printed changes: their number, and the index of the state that they were computed on. */
    private record Plan(long changes, String index) {}

    /** The lines about skipped keys that have been printed. Both the plan and the result name them. */
    private final Set<String> skipped = new HashSet<>();

    public RollbackCommand() {
        super("rolling back", "Selects one key, or one config entry as KIND/NAME.");
    }

    @Override
    void run(ConsulClient client, Terminal terminal) throws ClientException {
        validate();
        String point = resolvePoint(client);
        Plan plan = printPlan(client, point, terminal);
        if (yes.get()) {
            apply(client, point, plan, terminal);
        } else if (plan.changes() == 0) {
            printUnchanged(point, terminal);
        } else {
            terminal.out()
                    .println("Nothing was changed. To apply " + count(String.valueOf(plan.changes()))
                            + ", run again with -to=" + point + " -cas=" + plan.index() + " -yes");
        }
    }

    private void validate() throws ClientException {
        if (!List.of("key", "config").contains(kind.get())) {
            throw new ClientException(
                    "invalid -kind " + Change.quote(kind.get()) + ": only key and config can be rolled back");
        }
        if (isConfig() && !(names.isName() && names.value().matches("[^/]+/.+"))) {
            throw new ClientException("config entries are rolled back one at a time. Use -name=KIND/NAME");
        }
        names.requireSelection(all.get());
        if (to.get().isEmpty()) {
            throw new ClientException("-to is required. Run \"praetor history\" to find an index");
        }
    }

    private boolean isConfig() {
        return kind.get().equals("config");
    }

    /** Returns the index of the point. A duration would otherwise denote a later state with each request. */
    private String resolvePoint(ConsulClient client) throws ClientException {
        Target read = requests.inDatacenter((isConfig() ? "/v1/config/" : "/v1/kv/") + names.value());
        if (!names.isName()) {
            read.with("keys", "").with("limit", "1");
        }
        AgentResponse past = PraetorFeatures.requirePast(client.get(read.with("at", to.get())));
        return Objects.requireNonNull(past.headers().get("x-praetor-at"));
    }

    private Target select(String path) {
        return names.applyTo(requests.inDatacenter(path)).with("kind", kind.get());
    }

    private Plan printPlan(ConsulClient client, String point, Terminal terminal) throws ClientException {
        Target diff = select(HistoryPage.PATH)
                .with("diff", "")
                .with("since", point)
                .with("limit", String.valueOf(HistoryPage.MAX_RECORDS));
        if (cas.isGiven()) {
            diff.with("until", Long.toUnsignedString(cas.get()));
        }
        HistoryPage page = HistoryPage.first(client, diff, terminal);
        for (String prefix : page.excluded()) {
            if (names.value().startsWith(prefix)) {
                throw new ClientException("the prefix " + Change.quote(prefix)
                        + " is excluded from history (history.exclude_prefixes), so only a snapshot can"
                        + " restore its keys");
            }
            printExcluded(prefix, terminal);
        }
        String index = cas.isGiven() ? Long.toUnsignedString(cas.get()) : page.index();
        long changes = 0;
        while (true) {
            for (Change change : page.changes()) {
                if (!change.expiredKey().isEmpty()) {
                    printExpired(change.expiredKey(), terminal);
                } else if (change.needsUndo()) {
                    change.printUndo(showValues.get(), terminal.out());
                    changes++;
                }
            }
            if (page.next().isEmpty()) {
                return new Plan(changes, index);
            }
            page = HistoryPage.of(client.get(diff.with("until", index).with("after", page.next())));
        }
    }

    /**
     * Sends even an empty plan, so that a token that can see nothing is denied instead of told that nothing changed.
     */
    private void apply(ConsulClient client, String point, Plan plan, Terminal terminal) throws ClientException {
        Target rollback = select("/v1/praetor/rollback").with("to", point).with("cas", plan.index());
        Map<String, @Nullable Object> result =
                HistoryPage.requireSuccess(client.put(rollback)).object();
        Fields.strings(result, "Expired").forEach(key -> printExpired(key, terminal));
        Fields.strings(result, "Excluded").forEach(prefix -> printExcluded(prefix, terminal));
        String changed = Fields.number(result, "Changed");
        if (changed.equals("0")) {
            printUnchanged(point, terminal);
        } else {
            terminal.out()
                    .println("Rolled back to index " + point + ": applied " + count(changed) + " at index "
                            + Fields.number(result, "Index") + ".");
        }
    }

    private void printExpired(String key, Terminal terminal) {
        printSkipped("skip key " + Change.quote(key) + ": its old value had a TTL, or its session has ended", terminal);
    }

    private void printExcluded(String prefix, Terminal terminal) {
        printSkipped(
                "skip prefix " + Change.quote(prefix)
                        + ": it is excluded from history, so only a snapshot can restore it",
                terminal);
    }

    private void printSkipped(String line, Terminal terminal) {
        if (skipped.add(line)) {
            terminal.out().println(line);
        }
    }

    private static void printUnchanged(String point, Terminal terminal) {
        terminal.out()
                .println("Nothing to roll back: no recorded object that the token can read differs from index " + point
                        + ".");
    }

    private static String count(String changes) {
        return changes + (changes.equals("1") ? " change" : " changes");
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor rollback [options]

              Restores keys or a config entry to an earlier point, in one write. It restores
              values, recreates what was deleted and deletes what was created since.

                  $ praetor rollback -prefix=app/ -to=10m
                  $ praetor rollback -kind=config -name=service-defaults/web -to=57 -yes

              The command prints the changes, and applies them only with -yes. It fails if
              a selected object changes after the changes were printed.\
            """);
    }
}
