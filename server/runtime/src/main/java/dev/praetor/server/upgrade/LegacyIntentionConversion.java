package dev.praetor.server.upgrade;

import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.intention.Intentions;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.failing.Failures;
import dev.praetor.server.failing.Subject;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.KeptIntentions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the legacy intentions that a release before 0.5.0 restored without converting them. Secondary datacenters
 * replicate the result. State is owned by the leader's executor.
 */
public final class LegacyIntentionConversion implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.connect");
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final Consensus consensus;
    private final Failures failures;
    private final TaskSchedule schedule;
    private long term;

    public LegacyIntentionConversion(Consensus consensus, Failures failures, Timers timers, Executor executor) {
        this.failures = failures;
        this.consensus = consensus;
        this.schedule = new TaskSchedule(timers, executor);
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        convert();
    }

    /** Writes the missing entries, and the marker once a pass finds none. */
    private void convert() {
        StateSnapshot state = consensus.snapshot();
        if (!KeptIntentions.arePending(state)) {
            failures.clear();
            return;
        }
        List<ConfigEntry> missing = KeptIntentions.missingEntries(state);
        failures.retain(missing.stream().map(ConfigEntry::name).toList());
        // An allow for all destinations must not apply before the denies that override it.
        List<Command> writes = missing.stream()
                .filter(entry -> missing.size() == 1 || !entry.name().equals(Intentions.ALL) || onlyDenies(entry))
                .map(entry -> write(state, entry))
                .toList();
        if (writes.isEmpty()) {
            LOG.info("converted the legacy intentions of a restored snapshot");
            var marker = new SystemMetadataRequest(
                    "", SystemMetadataRequest.UPSERT, KeptIntentions.MARKER, Responses.NO_TOKEN);
            writes = List.of(new Command(MessageType.SYSTEM_METADATA, marker));
        }
        propose(writes, 0, Duration.ZERO);
    }

    private static boolean onlyDenies(ConfigEntry entry) {
        return entry instanceof ServiceIntentionsConfigEntry intentions
                && intentions.sources() != null
                && intentions.sources().stream()
                        .allMatch(source -> source.action().equals("deny"));
    }

    /** A check-and-set, so that a concurrent write by a client is never overwritten. */
    private static Command write(StateSnapshot state, ConfigEntry entry) {
        ConfigEntry current = FindEntries.get(state, entry.kind(), entry.name());
        RaftIndex expected = current == null ? new RaftIndex(0, 0) : current.raftIndex();
        return new Command(
                MessageType.CONFIG_ENTRY,
                new ConfigEntryRequest(
                        "",
                        ConfigEntryRequest.UPSERT_CAS,
                        entry.withHashAndIndex(entry.hash(), expected),
                        Responses.NO_TOKEN));
    }

    /** Proposes one write at a time. A failure does not stop the others, but delays the next pass. */
    private void propose(List<Command> writes, int next, Duration delay) {
        if (next == writes.size()) {
            schedule.after(delay, this::convert);
            return;
        }
        Executor callbacks = schedule.callbacks();
        consensus
                .apply(writes.get(next), term)
                .whenDone(outcome -> callbacks.execute(() -> {
                    String error = Submission.error(outcome);
                    if (!error.isEmpty()
                            && writes.get(next).request() instanceof ConfigEntryRequest write
                            && write.entry() != null) {
                        String name = write.entry().name();
                        failures.failed(name, Subject.configEntry(write.entry().kind(), name), error);
                    }
                    propose(writes, next + 1, error.isEmpty() ? delay : RETRY_DELAY);
                }));
    }

    @Override
    public void stop() {
        schedule.cancel();
        failures.clear();
    }
}
