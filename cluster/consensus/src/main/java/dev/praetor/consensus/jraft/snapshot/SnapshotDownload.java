package dev.praetor.consensus.jraft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.remote.RemoteFileCopier;
import com.alipay.sofa.jraft.storage.snapshot.remote.Session;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads the leader's snapshot on its own thread, and verifies it before it replaces the previous one. A failure is
 * never fatal; the leader sends the snapshot again. JRaft reads the result after {@link #join}.
 */
final class SnapshotDownload extends SnapshotCopier {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    /** The leader retries at once, which would keep its disk and the network busy while this disk is full. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

    private final SnapshotDirectory directory;
    private final RemoteFileCopier leader;
    private final Supplier<@Nullable SnapshotReader> opener;
    private final CountDownLatch canceled = new CountDownLatch(1);
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile @Nullable Session session;

    SnapshotDownload(SnapshotDirectory directory, RemoteFileCopier leader, Supplier<@Nullable SnapshotReader> opener) {
        this.directory = directory;
        this.leader = leader;
        this.opener = opener;
    }

    @Override
    public void start() {
        Thread.ofPlatform().daemon().name("raft-snapshot-download").start(this::run);
    }

    private void run() {
        try {
            ByteBufferCollector message = ByteBufferCollector.allocate(0);
            await(leader.startCopy2IoBuffer(MetadataFile.NAME, message, null));
            SnapshotMeta meta = MetadataFile.parseMessage(message.getBuffer());
            if (meta.equals(directory.latest())) {
                SnapshotFile.verify(directory.path(meta).resolve(SnapshotFile.NAME), meta);
            } else {
                directory.store(meta, file -> download(file, meta));
            }
        } catch (InterruptedIOException interrupted) {
            setError(RaftError.ECANCELED, "%s", interrupted.getMessage());
        } catch (IOException | RuntimeException cause) {
            LOG.atWarn().addKeyValue("error", cause.getMessage()).log("failed to install the leader's Raft snapshot");
            setError(RaftError.EINTERNAL, "%s", cause.getMessage());
            pause();
        } finally {
            finished.countDown();
        }
    }

    private void download(Path file, SnapshotMeta meta) throws IOException {
        // JRaft ignores errors from its own sync. Linux also reports them to descriptors that were open by then.
        try (Session transfer = leader.startCopyToFile(SnapshotFile.NAME, file.toString(), null);
                FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            PrivateFiles.restrictFile(file);
            await(transfer);
            channel.force(true);
        }
        SnapshotFile.verify(file, meta);
    }

    private void await(Session transfer) throws IOException {
        session = transfer;
        try {
            if (canceled.getCount() == 0) {
                transfer.cancel();
            }
            transfer.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            transfer.cancel();
        }
        if (transfer.status().getRaftError() == RaftError.EIO) {
            throw new IOException("an I/O error stopped the download, with "
                    + (directory.temporary().toFile().getUsableSpace() >> 20) + " MiB of disk space free");
        }
        if (!transfer.status().isOk()) {
            throw new InterruptedIOException(transfer.status().toString());
        }
    }

    private void pause() {
        try {
            boolean _ = canceled.await(PAUSE_AFTER_FAILURE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void cancel() {
        canceled.countDown();
        Session current = session;
        if (current != null) {
            current.cancel();
        }
    }

    @Override
    public void join() throws InterruptedException {
        finished.await();
    }

    @Override
    public @Nullable SnapshotReader getReader() {
        return isOk() ? opener.get() : null;
    }

    @Override
    public void close() {
        cancel();
    }
}
