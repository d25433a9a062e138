package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.snapshot.LocalDestination;
import dev.praetor.server.endpoint.StoreDeletion;
import dev.praetor.server.journal.Journal;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.snapshot.StateArchive;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.kv.KeyTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves a snapshot before a request deletes the whole KV store, if history could not restore all of it. Such a request is
 * often the result of an empty variable, but scripts also rely on it, so it cannot be rejected. Thread-safe.
 */
public final class DeletionBackup {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** Besides the new one. The largest stay, so that a repeated mistake does not evict the snapshot from before it. */
    private static final int RETAINED = 2;

    private final Journal journal;
    private final boolean hasHistory;

    /** Its thread ends when it is idle. */
    private final Executor executor = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("deletion-backup").factory());

    public DeletionBackup(Journal journal, boolean hasHistory) {
        this.journal = journal;
        this.hasHistory = hasHistory;
    }

    public StoreDeletion on(ServerContext context) {
        Path data = context.settings().dataDirectory();
        if (data == null) {
            return Reply::done;
        }
        Path directory = data.toAbsolutePath().resolve("recovery").resolve("deleted-keys");
        return () -> Reply.by(executor, () -> saveIfNeeded(context, directory)).then(_ -> Reply.done());
    }

    private boolean saveIfNeeded(ServerContext context, Path directory) {
        StateSnapshot state = context.consensus().snapshot();
        List<Bytes> unrecorded = hasHistory ? journal.view().excludedAfter(state.index()) : List.of(Bytes.EMPTY);
        if (fitsInHistory(state, context.settings().history().maxBytes())
                && unrecorded.stream().noneMatch(prefix -> KeyReads.exists(state, prefix))) {
            return false;
        }
        LocalDestination destination = new LocalDestination(directory);
        String name = "before-" + Long.toUnsignedString(state.index() + 1) + ".snap";
        try {
            destination.store(name, StateArchive.of(state, context.consensus(), context.clock()));
            List<String> older = destination.list().stream()
                    .filter(other -> other.matches("before-[0-9]+\\.snap") && !other.equals(name))
                    .sorted(Comparator.comparingLong(
                            other -> -directory.resolve(other).toFile().length()))
                    .toList();
            for (String surplus : older.stream().skip(RETAINED).toList()) {
                destination.delete(surplus);
            }
        } catch (IOException cause) {
            throw new RpcException(
                    "No key was deleted, because history cannot restore all of them and the leader cannot"
                            + " save a snapshot in " + directory + ": " + cause.getMessage()
                            + ". Free disk space, or delete each prefix by name");
        }
        LOG.atWarn()
                .addKeyValue("path", directory.resolve(name))
                .log("saved a snapshot before deleting all keys, because history cannot restore some of them");
        return true;
    }

    /**
     * The journal drops all records of a write that exceeds its limit. The heap size only approximates the size of those
     * records, and they must outlast the next writes, so this leaves a margin.
     */
    private static boolean fitsInHistory(StateSnapshot state, long maxBytes) {
        return state.table(KeyTables.KEYS).heapBytes() <= maxBytes / 2;
    }
}
