package dev.praetor.consensus.jraft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.storage.io.FileReader;
import com.alipay.sofa.jraft.storage.io.LocalDirReader;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Serves a snapshot to one follower, after verifying it. Thread-safe. */
final class SnapshotUpload extends LocalDirReader {
    /** Shorter than the follower's timeout. If verifying takes longer, the follower is told to try again. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private final SnapshotMeta meta;
    private final Consumer<IOException> onDamage;
    private final AtomicBoolean started = new AtomicBoolean();
    private final CountDownLatch checked = new CountDownLatch(1);
    private volatile boolean intact;

    /** @param onDamage must withdraw this upload, so that the follower's next request fails */
    SnapshotUpload(Path snapshot, SnapshotMeta meta, Consumer<IOException> onDamage) {
        super(snapshot.toString());
        this.meta = meta;
        this.onDamage = onDamage;
    }

    /** Never reports an I/O error, because the damage is on this server, not on the follower. */
    @Override
    public int readFile(ByteBufferCollector buffer, String name, long offset, long maxCount)
            throws RetryAgainException {
        if (!awaitVerification()) {
            throw new RetryAgainException("the snapshot has not been verified");
        }
        if (name.equals(MetadataFile.NAME)) {
            buffer.put(MetadataFile.message(meta));
            return FileReader.EOF;
        }
        try {
            return super.readFile(buffer, SnapshotFile.NAME, offset, maxCount);
        } catch (IOException cause) {
            onDamage.accept(cause);
            throw new RetryAgainException(cause);
        }
    }

    private boolean awaitVerification() {
        if (!started.getAndSet(true)) {
            Thread.ofPlatform().daemon().name("raft-snapshot-verify").start(this::verify);
        }
        try {
            return checked.await(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS) && intact;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void verify() {
        try {
            SnapshotFile.verify(Path.of(getPath(), SnapshotFile.NAME), meta);
            intact = true;
        } catch (IOException cause) {
            onDamage.accept(cause);
        } finally {
            checked.countDown();
        }
    }
}
