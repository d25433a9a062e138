package dev.praetor.agent.http;

import dev.praetor.base.memory.Headroom;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Response compression (http-api.md section 1.3, row Vary). */
public final class Gzip {
    /** Smaller bodies fit in one packet anyway. */
    static final int MIN_BYTES = 1400;

    private static final int SAMPLE_BYTES = 8 << 10;
    private static final int SAMPLES = 3;

    /** Smaller bodies are not sampled, because that would cost almost as much as compressing them. */
    private static final int MIN_SAMPLED_BYTES = 64 << 10;

    /** Just below the 75% to which random data in Base64 shrinks. */
    private static final int MAX_USEFUL_PERCENT = 72;

    private Gzip() {}

    /** Whether an Accept-Encoding value lists gzip with a weight above 0. A wildcard is ignored. */
    public static boolean isAccepted(@Nullable String acceptEncoding) {
        if (acceptEncoding == null) {
            return false;
        }
        for (String coding : acceptEncoding.split(",", -1)) {
            String[] parts = coding.split(";", -1);
            if (parts[0].strip().toLowerCase(Locale.ROOT).equals("gzip") && weight(parts) > 0) {
                return true;
            }
        }
        return false;
    }

    private static double weight(String[] parts) {
        double weight = 1;
        for (int i = 1; i < parts.length; i++) {
            String parameter = parts[i].strip();
            if (parameter.startsWith("q=")) {
                weight = number(parameter.substring(2));
            }
        }
        return weight;
    }

    private static double number(String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException notANumber) {
            return 0;
        }
    }

    /**
     * Compresses a response for speed, on the calling thread. Data that hardly shrinks takes the longest to compress, so it is only
     * wrapped.
     */
    static byte[] compress(byte[] bytes) {
        boolean shrinks = bytes.length < MIN_SAMPLED_BYTES || hasCompressibleSample(bytes);
        return compress(bytes, shrinks ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
    }

    /** Compresses a file that is sent many times. */
    public static byte[] compressWell(byte[] bytes) {
        return compress(bytes, Deflater.DEFAULT_COMPRESSION);
    }

    private static boolean hasCompressibleSample(byte[] bytes) {
        for (int sample = 1; sample <= SAMPLES; sample++) {
            int from = bytes.length / (SAMPLES + 1) * sample;
            int compressed = compress(Arrays.copyOfRange(bytes, from, from + SAMPLE_BYTES), Deflater.BEST_SPEED).length;
            if (compressed * 100 < SAMPLE_BYTES * MAX_USEFUL_PERCENT) {
                return true;
            }
        }
        return false;
    }

    private static byte[] compress(byte[] bytes, int level) {
        // Data that compresses badly makes the buffer grow to the input size, and it is then copied.
        Headroom.PROCESS.require(
                bytes.length * (level == Deflater.NO_COMPRESSION ? 4L : 3L) / 2, "the compressed response");
        int expected = level == Deflater.NO_COMPRESSION ? bytes.length + bytes.length / 256 : bytes.length / 4;
        ByteArrayOutputStream out = new ByteArrayOutputStream(Math.max(512, expected));
        try (GZIPOutputStream gzip = new AtLevel(out, Math.clamp(expected, 512, 64 << 10), level)) {
            gzip.write(bytes);
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
        return out.toByteArray();
    }

    private static final class AtLevel extends GZIPOutputStream {
        AtLevel(OutputStream out, int bufferBytes, int level) throws IOException {
            super(out, bufferBytes);
            def.setLevel(level);
        }
    }
}
