package dev.praetor.state.snapshot.archive;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.io.input.ProxyInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of an untrusted gzipped tar archive. A defect of the archive is an {@link ArchiveException}, and a
 * failure of the source keeps its own exception. Closing leaves the source open. Not thread-safe.
 *
 * <p>Commons Compress holds names and extended headers of any size in memory, and parses chained headers recursively.
 * Each call into it therefore gets a budget of bytes that it may read.
 */
final class TarGzipInput extends InputStream {

    /** The most that one call reads from the tar stream: a file's headers, or a part of its content. */
    private static final int MAX_TAR_BYTES = 64 << 10;

    private static final int MAX_GZIP_BYTES = 1 << 20;

    private static final String TRUNCATED = "unexpected EOF";

    private final Budgeted compressed;
    private final Budgeted decompressed;
    private final TarArchiveInputStream tar;

    TarGzipInput(InputStream source) throws IOException {
        compressed = new Budgeted(source, MAX_GZIP_BYTES) {
            @Override
            protected void handleIOException(IOException failure) {
                throw new UncheckedIOException(failure);
            }

            @Override
            public void close() {}
        };
        decompressed = new Budgeted(
                translate(() -> GzipCompressorInputStream.builder()
                        .setInputStream(compressed)
                        .setDecompressConcatenated(true)
                        .get()),
                MAX_TAR_BYTES);
        tar = new StrictTar(decompressed);
    }

    /** Returns the name of the next file, or null at the end. The current file must have been read in full. */
    @Nullable
    String nextFile() throws IOException {
        TarArchiveEntry entry = call(this::nextEntry);
        if (entry != null && (!entry.isCheckSumOK() || entry.isSparse())) {
            throw new ArchiveException("a tar header is corrupt, or describes a sparse file");
        }
        return entry == null ? null : entry.getName();
    }

    private @Nullable TarArchiveEntry nextEntry() throws IOException {
        try {
            return tar.getNextEntry();
        } catch (IOException failure) {
            // Consul restores an archive that ends within the last file's padding. The checksums show if it is
            // complete.
            if (decompressed.ended && !(failure instanceof EOFException)) {
                return null;
            }
            throw failure;
        }
    }

    @Override
    public int read() throws IOException {
        return call(tar::read);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return call(() -> tar.read(target, offset, Math.min(length, MAX_TAR_BYTES)));
    }

    /** Verifies the gzip checksum, and that nothing follows the tar archive. */
    void requireEnd() throws IOException {
        byte[] chunk = new byte[8192];
        long unread = 0;
        for (int count = 0; count >= 0; count = call(() -> decompressed.read(chunk))) {
            unread += count;
        }
        if (unread > 0) {
            throw new ArchiveException(unread + " unread uncompressed bytes remain");
        }
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }

    private <T extends @Nullable Object> T call(IOSupplier<T> library) throws IOException {
        compressed.used = 0;
        decompressed.used = 0;
        try {
            return translate(library);
        } catch (ArchiveException corrupt) {
            throw decompressed.ended ? new ArchiveException(TRUNCATED) : corrupt;
        }
    }

    private static <T extends @Nullable Object> T translate(IOSupplier<T> library) throws IOException {
        try {
            return library.get();
        } catch (UncheckedIOException ofSource) {
            throw Objects.requireNonNull(ofSource.getCause());
        } catch (EOFException truncated) {
            throw new ArchiveException(TRUNCATED);
        } catch (IOException | IllegalArgumentException corrupt) {
            throw new ArchiveException(Objects.requireNonNullElse(corrupt.getMessage(), "corrupt archive"));
        }
    }

    private static class Budgeted extends ProxyInputStream {

        private final int budget;
        long used;
        boolean ended;

        Budgeted(InputStream in, int budget) {
            super(in);
            this.budget = budget;
        }

        @Override
        protected void afterRead(int count) throws IOException {
            used += count;
            ended |= count < 0;
            if (used > budget) {
                throw new ArchiveException("a header exceeds the limit of " + budget + " bytes");
            }
        }
    }

    /** The library takes a partial block for the end of the archive, and ignores the block after the first empty one. */
    private static final class StrictTar extends TarArchiveInputStream {

        StrictTar(InputStream in) {
            super(in, TarConstants.DEFAULT_RCDSIZE, "UTF-8");
        }

        @Override
        protected byte @Nullable [] readRecord() throws IOException {
            long start = getBytesRead();
            byte[] block = super.readRecord();
            if (block == null && getBytesRead() > start) {
                throw new EOFException();
            }
            if (isAtEOF() && !isEOFRecord(block)) {
                throw new IOException("data follows the end of the tar archive");
            }
            return block;
        }
    }
}
