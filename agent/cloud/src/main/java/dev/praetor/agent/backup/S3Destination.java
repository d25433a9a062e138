package dev.praetor.agent.backup;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.aws.AwsSdk;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores snapshots in an S3 bucket. The SDK is loaded by the first save. */
public final class S3Destination implements Destination {

    private static final int BUFFER_BYTES = 64 << 10;

    private final S3Settings settings;

    @GuardedBy("this")
    private @Nullable S3Bucket bucket;

    public S3Destination(S3Settings settings) {
        this.settings = settings;
    }

    @Override
    public String name() {
        return "s3://" + settings.bucket();
    }

    /** S3 needs the length first, and a retry needs the same bytes again, so the snapshot goes through a file. */
    @Override
    public void store(String fileName, SavedSnapshot.Archive archive) throws IOException {
        S3Bucket target = bucket();
        Path scratch = Files.createTempFile(settings.scratch(), "praetor-snapshot-", ".partial");
        // On Unix this unlinks the file at once, so a killed process leaves no secrets behind.
        try (FileChannel file = FileChannel.open(
                scratch, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            OutputStream out = new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES);
            archive.writeTo(out);
            out.flush();
            target.put(settings.staticName().isEmpty() ? settings.keyPrefix() + fileName : settings.staticName(), file);
        }
    }

    @Override
    public List<String> list() throws IOException {
        if (!settings.staticName().isEmpty()) {
            return List.of();
        }
        return bucket().keys(settings.keyPrefix() + "consul-").stream()
                .map(key -> key.substring(settings.keyPrefix().length()))
                .toList();
    }

    @Override
    public void delete(String fileName) throws IOException {
        bucket().delete(settings.keyPrefix() + fileName);
    }

    private synchronized S3Bucket bucket() throws IOException {
        if (bucket == null) {
            AwsSdk.require();
            bucket = new S3Bucket(settings);
        }
        return bucket;
    }
}
