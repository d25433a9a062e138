package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.history.EvictedKey;
import dev.praetor.model.history.JournalCopy;
import dev.praetor.model.history.JournalCopyRequest;
import dev.praetor.protocol.RpcException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the records that a journal lost, or never saw because a snapshot was installed, from its peers. It works
 * backward one page at a time, so history is usable throughout, and takes from each peer whatever older records it has.
 * Thread-safe.
 */
public final class JournalCopier {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.history");

    private static final int PAGE_BYTES = 1 << 20;

    private final Journal journal;
    private final String self;
    private final JournalPeers peers;
    private final Executor executor;
    private final AtomicBoolean running = new AtomicBoolean();

    /** The request that awaits a response. */
    private volatile @Nullable JournalCopyRequest pending;

    /** @param executor may block on the journal's store */
    JournalCopier(Journal journal, String self, JournalPeers peers, Executor executor) {
        this.journal = journal;
        this.self = self;
        this.peers = peers;
        this.executor = executor;
    }

    /** Tries every peer once for each incomplete section, unless that is under way. Call it on the executor. */
    void run() {
        Manifest manifest = journal.view().manifest();
        List<Section> incomplete = Section.ALL.stream()
                .filter(section -> manifest.section(section).incomplete)
                .toList();
        if (!incomplete.isEmpty() && running.compareAndSet(false, true)) {
            new Round(incomplete, peers.ids()).step();
        }
    }

    /** Whether this server sent the request and awaits the response. */
    public boolean isPending(JournalCopyRequest request) {
        JournalCopyRequest sent = pending;
        return sent != null && request.matches(sent);
    }

    /**
     * Responds to a peer. The records bypass ACLs, so the Raft peer that the request names must first confirm, on a
     * connection to its own address, that it sent the request.
     */
    public Reply<JournalCopy> serve(JournalCopyRequest request) {
        return peers.confirm(request)
                .otherwise(_ -> Reply.of(false))
                .then(confirmed -> confirmed
                        ? Reply.by(executor, () -> page(request))
                        : Reply.failed(new RpcException(
                                ErrorCode.PERMISSION_DENIED,
                                "Permission denied: only Raft peers may copy the history journal")));
    }

    private JournalCopy page(JournalCopyRequest request) {
        JournalView view = journal.view();
        if (request.section() < 0 || request.section() >= Section.ALL.size()) {
            throw new RpcException("unknown journal section " + request.section());
        }
        if (view.index() < request.applied()) {
            throw new RpcException("this server has not reached index " + request.applied() + " yet");
        }
        Section section = Section.ALL.get(request.section());
        SectionLog log = view.manifest().section(section);
        Range range = Range.of(log.floor, request.through(), true);
        PageBuilder builder = new PageBuilder(Integer.MAX_VALUE, PAGE_BYTES);
        view.scan(
                section,
                Selection.ALL,
                request.after().isEmpty() ? range : range.resumeAfter(Position.parse(request.after())),
                builder::offer);
        boolean olderKeys = section == Section.KEYS && log.floor < request.through();
        List<EvictedKey> evicted =
                olderKeys ? view.evictions().from(log.floor + 1).all() : List.of();
        view.requireRecords(log.floor, List.of(section));
        JournalView.Page page = builder.build();
        Position next = page.next();
        List<Bytes> excluded = olderKeys ? view.excludedAfter(log.floor) : List.of();
        return new JournalCopy(
                page.records(),
                next == null ? "" : next.cursor(),
                log.floor,
                log.floorMillis,
                excluded.stream().map(Bytes::utf8).toList(),
                evicted);
    }

    /** One pass over the sections and peers. Its steps run one at a time on the executor. */
    private final class Round {
        private final Deque<Section> sections;
        private final List<String> ids;
        private final long epoch = journal.epoch();
        private int peer;
        private boolean anyPeerFailed;
        private long copied;

        Round(List<Section> sections, List<String> ids) {
            this.sections = new ArrayDeque<>(sections);
            this.ids = ids;
        }

        void step() {
            while (!sections.isEmpty() && journal.epoch() == epoch) {
                Section section = sections.getFirst();
                JournalView view = journal.view();
                SectionLog log = view.manifest().section(section);
                boolean hasRoom = journal.acceptsCopy(section);
                if (hasRoom && log.incomplete && log.floor != 0 && peer < ids.size()) {
                    request(
                            section,
                            new JournalCopyRequest(
                                    self,
                                    UUID.randomUUID().toString(),
                                    section.number(),
                                    view.index(),
                                    log.floor,
                                    log.copied,
                                    true));
                    return;
                }
                // Right after a snapshot is installed, Raft does not know its peers yet.
                if ((hasRoom && !anyPeerFailed && !ids.isEmpty()) || log.floor == 0) {
                    update(section, writer -> writer.manifest.section(section).incomplete = false);
                }
                sections.removeFirst();
                peer = 0;
                anyPeerFailed = false;
            }
            if (copied > 0) {
                LOG.atInfo().addKeyValue("records", copied).log("copied history from other servers");
            }
            running.set(false);
        }

        private void request(Section section, JournalCopyRequest request) {
            pending = request;
            peers.copy(ids.get(peer), request).whenDone(outcome -> {
                pending = null;
                executor.execute(() -> {
                    if (!Tasks.run("history_copy", () -> receive(section, outcome))) {
                        running.set(false);
                    }
                });
            });
        }

        private void receive(Section section, Outcome<JournalCopy> outcome) {
            switch (outcome) {
                case Outcome.Success<JournalCopy>(JournalCopy page) -> {
                    update(section, writer -> writer.prepend(section, page));
                    if (page.records() != null && !page.records().isEmpty()) {
                        copied += page.records().size();
                        journal.noteProgress();
                    }
                    peer += page.next().isEmpty() ? 1 : 0;
                }
                case Outcome.Failure<JournalCopy>(Throwable cause) -> {
                    LOG.atDebug()
                            .addKeyValue("peer", ids.get(peer))
                            .addKeyValue("error", cause.getMessage())
                            .log("failed to copy history");
                    anyPeerFailed = true;
                    peer++;
                }
            }
            step();
        }

        /**
         * Applies a change unless there was an erasure or a new gap since the round began. The page could then contain
         * erased values, or leave a hole between its records and the journal's.
         */
        private void update(Section section, Consumer<JournalWriter> change) {
            journal.update(writer -> {
                if (journal.epoch() == epoch && writer.manifest.section(section).incomplete) {
                    change.accept(writer);
                }
            });
        }
    }
}
