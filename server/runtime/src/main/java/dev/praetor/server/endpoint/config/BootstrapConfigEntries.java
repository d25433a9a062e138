package dev.praetor.server.endpoint.config;

import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Submission;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.server.failing.Failures;
import dev.praetor.server.failing.Subject;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.GetConfigEntry;
import dev.praetor.state.modules.MessageType;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Writes the entries of {@code config_entries.bootstrap} that do not exist yet. An entry can depend on others, so they
 * are written in dependency order of their kinds, and rejected ones are retried at once if a pass has stored
 * something, and otherwise with backoff. Owned by the leader's executor.
 */
public final class BootstrapConfigEntries implements LeaderTask {

    private static final WriteRequest NO_TOKEN = new WriteRequest("");

    /** A check-and-set with this index only creates. */
    private static final RaftIndex ABSENT = new RaftIndex(0, 0);

    private final Consensus consensus;
    private final String datacenter;
    private final List<ConfigEntry> entries;
    private final Failures failures;
    private final TaskSchedule schedule;

    public BootstrapConfigEntries(
            Consensus consensus,
            String datacenter,
            List<ConfigEntry> entries,
            Failures failures,
            TaskSchedule schedule) {
        this.failures = failures;
        this.schedule = schedule;
        this.consensus = consensus;
        this.datacenter = datacenter;
        this.entries = entries.stream()
                .sorted(Comparator.comparingInt(BootstrapConfigEntries::rank))
                .toList();
    }

    /**
     * Protocols come before the chains that need them: once a resolver links two services, their protocols cannot
     * change one at a time.
     */
    private static int rank(ConfigEntry entry) {
        return switch (EntryKind.of(entry)) {
            case MESH, JWT_PROVIDER -> 0;
            case PROXY_DEFAULTS -> 1;
            case SERVICE_DEFAULTS -> 2;
            case SERVICE_RESOLVER -> 3;
            case SERVICE_SPLITTER -> 4;
            case SERVICE_ROUTER -> 5;
            default -> 6;
        };
    }

    @Override
    public void start(long term) {
        writeMissing(term, entries);
    }

    private void writeMissing(long term, List<ConfigEntry> candidates) {
        StateSnapshot state = consensus.snapshot();
        List<ConfigEntry> pending = candidates.stream()
                .filter(entry -> new GetConfigEntry(entry.kind(), entry.name())
                                .run(state)
                                .value()
                        == null)
                .toList();
        failures.retain(pending.stream().map(BootstrapConfigEntries::key).toList());
        Executor callbacks = schedule.callbacks();
        // Each callback writes its own element; the counter publishes them to the last callback.
        String[] errors = new String[pending.size()];
        AtomicInteger unfinished = new AtomicInteger(pending.size());
        for (int index = 0; index < pending.size(); index++) {
            int position = index;
            ConfigEntry entry = EntryHash.withHash(pending.get(position).withHashAndIndex(0, ABSENT));
            ConfigEntryRequest request =
                    new ConfigEntryRequest(datacenter, ConfigEntryRequest.UPSERT_CAS, entry, NO_TOKEN);
            consensus
                    .apply(new Command(MessageType.CONFIG_ENTRY, request), term)
                    .whenDone(outcome -> {
                        errors[position] = Submission.error(outcome);
                        if (unfinished.decrementAndGet() == 0) {
                            callbacks.execute(() -> afterPass(term, pending, errors));
                        }
                    });
        }
    }

    private void afterPass(long term, List<ConfigEntry> attempted, String[] errors) {
        Leadership leadership = consensus.leadership();
        if (!leadership.leading() || leadership.term() != term) {
            return;
        }
        List<ConfigEntry> failed = IntStream.range(0, errors.length)
                .filter(position -> !errors[position].isEmpty())
                .mapToObj(attempted::get)
                .toList();
        if (failed.size() < attempted.size()) {
            writeMissing(term, failed);
            return;
        }
        for (int position = 0; position < errors.length; position++) {
            ConfigEntry entry = attempted.get(position);
            failures.failed(key(entry), Subject.configEntry(entry.kind(), entry.name()), errors[position]);
        }
        schedule.after(failures.untilRetry(), () -> {
            failures.startRetry();
            writeMissing(term, failed);
        });
    }

    private static String key(ConfigEntry entry) {
        return entry.kind() + "/" + entry.name();
    }

    @Override
    public void stop() {
        schedule.cancel();
        failures.clear();
    }
}
