package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GzipTest {

    private static byte[] roundTrip(byte[] body) throws IOException {
        byte[] compressed = Gzip.compress(body);
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            assertThat(in.readAllBytes()).isEqualTo(body);
        }
        return compressed;
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(ints = {64 << 10, 640 << 10})
    void onlyWrapsABinaryValue(int length) throws IOException {
        byte[] body = Base64.getEncoder().encode(random(length));
        assertThat(roundTrip(body).length).isBetween(body.length, body.length + body.length / 100);
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 5000})
    void compressesAListingEvenIfItStartsWithABinaryValue(int keys) throws IOException {
        StringBuilder listing = new StringBuilder(Base64.getEncoder().encodeToString(random(keys * 20)));
        for (int key = 0; key < keys; key++) {
            listing.append("{\"LockIndex\":0,\"Key\":\"app/%d\",\"Flags\":0,\"Value\":null,\"CreateIndex\":%1$d},"
                    .formatted(key));
        }
        byte[] body = listing.toString().getBytes(StandardCharsets.UTF_8);
        assertThat(roundTrip(body)).hasSizeLessThan(body.length / 2);
    }
}
