package dev.praetor.base.http;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;

/** A response whose body has not been read. Not thread-safe. */
public final class OpenResponse {

    private final ResponseReader reader;
    private final ResponseHead head;

    private OpenResponse(ResponseReader reader) throws IOException {
        this.reader = reader;
        this.head = reader.readHead();
    }

    /** Reads the status line and headers. May consume bytes that follow the response. */
    public static OpenResponse read(InputStream in, ResponseLimits limits) throws IOException {
        return new OpenResponse(new ResponseReader(new BufferedInputStream(in, 4096), limits));
    }

    public ResponseHead head() {
        return head;
    }

    boolean keepsConnection() {
        return reader.isHttp11()
                && (head.isChunked() || head.headers().containsKey("content-length"))
                && !head.headers()
                        .getOrDefault("connection", "")
                        .toLowerCase(Locale.ROOT)
                        .contains("close");
    }

    /** Copies the body as it arrives, and flushes after each write. Do not call this after a {@code HEAD} request. */
    public void copyBody(OutputStream out, long maxBytes) throws IOException {
        reader.readBody(head, out, maxBytes);
    }

    public byte[] body(int maxBytes) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        copyBody(body, maxBytes);
        return body.toByteArray();
    }
}
