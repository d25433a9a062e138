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
import dev.praetor.server.endpoint.GatedFields;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.GetConfigEntry;
import dev.praetor.state.modules.MessageType;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the entries of {@code config_entries.bootstrap} that do not exist yet. An entry can depend on others, so they
 * are written in dependency order of their kinds, and rejected ones are retried as long as a pass stores something.
 * Thread-safe.
 */
public final class BootstrapConfigEntries implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final WriteRequest NO_TOKEN = new WriteRequest("");

    /** A check-and-set with this index only creates. */
    private static final RaftIndex ABSENT = new RaftIndex(0, 0);

    private final Consensus consensus;
    private final String datacenter;
    private final List<ConfigEntry> entries;

    public BootstrapConfigEntries(Consensus consensus, String datacenter, List<ConfigEntry> entries) {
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
        StateSnapshot state = consensus.snapshot();
        writeAll(
                term,
                entries.stream()
                        .filter(entry -> new GetConfigEntry(entry.kind(), entry.name())
                                        .run(state)
                                        .value()
                                == null)
                        .toList());
    }

    private void writeAll(long term, List<ConfigEntry> pending) {
        // Each callback writes its own element; the counter publishes them to the last callback.
        String[] errors = new String[pending.size()];
        AtomicInteger unfinished = new AtomicInteger(pending.size());
        for (int index = 0; index < pending.size(); index++) {
            int position = index;
            ConfigEntry entry = EntryHash.withHash(pending.get(position).withHashAndIndex(0, ABSENT));
            ConfigEntryRequest request =
                    new ConfigEntryRequest(datacenter, ConfigEntryRequest.UPSERT_CAS, entry, NO_TOKEN);
            consensus
                    .apply(GatedFields.command(MessageType.CONFIG_ENTRY, request), term)
                    .whenDone(outcome -> {
                        errors[position] = Submission.error(outcome);
                        if (unfinished.decrementAndGet() == 0) {
                            afterPass(term, pending, errors);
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
            writeAll(term, failed);
            return;
        }
        for (int position = 0; position < errors.length; position++) {
            ConfigEntry entry = attempted.get(position);
            LOG.atError()
                    .addKeyValue("error", errors[position])
                    .log("Failed to apply configuration entry " + entry.kind() + "/" + entry.name());
        }
    }

    @Override
    public void stop() {
        // Writes carry the term, so they stop with it.
    }
}
