package dev.praetor.cli.command.mirror;

import dev.praetor.base.file.FileModes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Sets a file's mode and syncs it. */
record FileSync(Path file, String mode) implements Callable<Path> {

    /** Concurrent syncs share the disk's flushes, which would otherwise take most of a change's time. */
    private static final int THREADS = 16;

    static void all(List<Path> files, String mode) throws IOException, InterruptedException {
        try (ExecutorService pool = Executors.newFixedThreadPool(THREADS)) {
            for (Future<Path> sync : pool.invokeAll(
                    files.stream().map(file -> new FileSync(file, mode)).toList())) {
                sync.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    @Override
    public Path call() throws IOException {
        // The file is opened first, because the mode may forbid writing.
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            FileModes.set(file, mode);
            channel.force(true);
        }
        return file;
    }
}
