package dev.praetor.cli.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Passes a response to a reader as it arrives, without buffering all of it. */
public final class StreamedDownload {

    /** Consumes a response body. It must fail if the body is truncated. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(InputStream body) throws IOException;
    }

    private StreamedDownload() {}

    /** Sends a GET request, and returns the reader's result. */
    public static <T> T read(ConsulClient client, Target target, Reader<T> reader) throws IOException {
        Pipe pipe = Pipe.open();
        AtomicReference<@Nullable String> downloadError = new AtomicReference<>();
        Thread download =
                Thread.ofVirtual().name("download").start(() -> download(client, target, pipe.sink(), downloadError));
        try (InputStream body = Channels.newInputStream(pipe.source())) {
            // Closing the pipe would fail the download, and hide the reader's own error.
            InputStream unclosable = new FilterInputStream(body) {
                @Override
                public void close() {}
            };
            try {
                return reader.read(unclosable);
            } catch (IOException failure) {
                // A failed download also truncates the body, and its error is the useful one.
                String error = downloadError.get();
                throw error == null ? failure : new IOException(error, failure);
            }
        } finally {
            download.interrupt();
        }
    }

    /** Sets the error before closing the pipe, so that the reader sees it at the end of the stream. */
    private static void download(
            ConsulClient client, Target target, Pipe.SinkChannel pipe, AtomicReference<@Nullable String> error) {
        try (OutputStream sink = Channels.newOutputStream(pipe)) {
            try {
                client.get(target, sink).requireSuccess();
            } catch (ClientException failure) {
                error.set(failure.getMessage());
            }
        } catch (IOException closed) {
            // The reader has failed, and reports why.
        }
    }
}
