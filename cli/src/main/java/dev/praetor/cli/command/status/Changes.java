package dev.praetor.cli.command.status;

import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.history.Change;
import dev.praetor.cli.format.Fields;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes around a failure, newest first. The latest ones are not enough, because a busy cluster soon buries the
 * cause.
 *
 * @param subject the service or node that failed, or empty
 * @param failedAt when the server first saw the failure, or empty
 * @param before the last changes up to that time
 * @param latest the last changes after it
 */
record Changes(String subject, String failedAt, List<Write> before, List<Write> latest) {

    static final Changes NONE = new Changes("", "", List.of(), List.of());

    private static final String PART = "changes";
    private static final String KINDS =
            "key,node,service,config,token,policy,role,auth-method,binding-rule,restore,trial,maintenance";

    private static final int SHOWN = 5;
    private static final int PAGE_SIZE = 4 * SHOWN;

    /** A service needs longer pages, because most records concern something else. */
    private static final int SERVICE_PAGE_SIZE = 100;

    /**
     * One record of a write.
     *
     * @param hasMore whether the write changed other objects too, as a sync does
     */
    record Write(Change change, boolean hasMore) {}

    /** @param scope null for the whole datacenter */
    static Changes read(Reads reads, @Nullable ServiceScope scope, String subject, String failedAt) {
        List<Change> latest = page(reads, scope, "");
        if (failedAt.isEmpty()) {
            return new Changes("", "", List.of(), fold(latest));
        }
        // The failure's time is rounded down to a second.
        Instant end = time(failedAt).plusMillis(999);
        List<Change> after = latest.stream()
                .filter(change -> time(Fields.text(change.fields(), "Time")).isAfter(end))
                .toList();
        return new Changes(
                subject, failedAt, fold(after.isEmpty() ? latest : page(reads, scope, end.toString())), fold(after));
    }

    private static List<Change> page(Reads reads, @Nullable ServiceScope scope, String until) {
        Supplier<Target> all = () -> new Target("/v1/praetor/history")
                .with("kind", KINDS)
                .with("limit", String.valueOf(scope == null ? PAGE_SIZE : SERVICE_PAGE_SIZE))
                .with("collapse", "")
                .withIfSet("until", until);
        List<Reads.Pending> requests = Stream.concat(
                        Stream.of(all.get()), scope == null ? Stream.of() : scope.narrow(all))
                .map(reads::start)
                .toList();
        List<Change> changes = new ArrayList<>();
        try {
            if (reads.filtering(requests.getFirst().get()) != AclFiltering.NONE) {
                reads.miss("all changes", Reads.HIDDEN);
            }
            for (Reads.Pending request : requests) {
                request.get().objects().forEach(record -> changes.add(new Change(record)));
            }
        } catch (ClientException e) {
            reads.miss(until.isEmpty() ? PART : "earlier " + PART, e);
        }
        changes.removeIf(change -> scope != null && !scope.concerns(change));
        changes.sort(Comparator.comparing((Change change) -> new BigDecimal(Fields.number(change.fields(), "Index")))
                .reversed());
        return changes;
    }

    /** Keeps one record of each write, and the newest of each object and author, so that neither can fill the list. */
    private static List<Write> fold(List<Change> changes) {
        Set<List<String>> objects = new HashSet<>();
        Map<String, Write> writes = new LinkedHashMap<>();
        for (Change change : changes) {
            if (objects.add(series(change))) {
                writes.merge(
                        Fields.number(change.fields(), "Index"),
                        new Write(change, false),
                        // Maintenance mode also ends when its instance is removed, which is then the actual change.
                        (first, _) -> new Write(first.change().isMaintenance() ? change : first.change(), true));
            }
        }
        return writes.values().stream().limit(SHOWN).toList();
    }

    /** The end of a drain must not hide its start, which has the reason. */
    private static List<String> series(Change change) {
        Stream<String> object = Stream.of("Kind", "Name", "Node", "ID").map(name -> Fields.text(change.fields(), name));
        String author = Fields.text(Fields.object(change.fields().get("Author")), "AccessorID");
        return Stream.concat(object, Stream.of(author, change.isDrain() ? "drain" : ""))
                .toList();
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException malformed) {
            return Instant.EPOCH;
        }
    }
}
