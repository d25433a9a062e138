package dev.praetor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests typed keys. */
final class KeyTest {

    record Pool(int size) {}

    @Test
    void decodeErrorNamesKeyFieldAndValue() {
        assertThatExceptionOfType(UnreadableException.class)
                .isThrownBy(() ->
                        Key.json("app/pool", Pool.class).decode("{\"size\":\"many\"}".getBytes(StandardCharsets.UTF_8)))
                .withMessage("app/pool: size: expected an integer, got \"many\"");
    }

    @Test
    void supportsCustomEncoding() {
        Key<Integer> length = Key.of("length", byte[]::new, bytes -> bytes.length);
        assertThat(length.decode(length.encode(3))).isEqualTo(3);
        Key<String> broken = Key.of("broken", text -> new byte[0], bytes -> {
            throw new IllegalStateException("empty");
        });
        assertThatExceptionOfType(UnreadableException.class)
                .isThrownBy(() -> broken.decode(new byte[0]))
                .withMessage("broken: java.lang.IllegalStateException: empty");
    }
}
