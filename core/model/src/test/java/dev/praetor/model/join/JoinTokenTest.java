package dev.praetor.model.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JoinTokenTest {

    private static final JoinToken TOKEN = new JoinToken(
            true, "dc1", "consul", List.of("10.0.0.1:8501", "[fd00::1]:9501"), "ab".repeat(32), "cd".repeat(32));

    @Test
    void survivesEncoding() {
        assertThat(TOKEN.encode()).matches("ptj1_[A-Za-z0-9_-]+");
        assertThat(JoinToken.parse(TOKEN.encode())).isEqualTo(TOKEN);
        assertThat(TOKEN.toString()).doesNotContain(TOKEN.secret());
    }

    @Test
    void rejectsEveryTruncationAndExtension() {
        String text = TOKEN.encode();
        for (int length = 0; length < text.length(); length++) {
            String truncated = text.substring(0, length);
            assertThatThrownBy(() -> JoinToken.parse(truncated)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> JoinToken.parse(text + "AAAA")).hasMessageContaining("malformed");
        assertThatThrownBy(() -> JoinToken.parse(text + "A".repeat(5000))).hasMessageContaining("4096");
    }

    @Test
    void parsesOrRejectsMutatedTokensWithoutQuotingThem() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        for (int round = 0; round < 5_000; round++) {
            char[] text = TOKEN.encode().toCharArray();
            text[JoinToken.PREFIX.length() + random.nextInt(text.length - JoinToken.PREFIX.length())] =
                    (char) random.nextInt(128);
            try {
                JoinToken parsed = JoinToken.parse(new String(text));
                assertThat(JoinToken.parse(parsed.encode())).as("seed %d", seed).isEqualTo(parsed);
            } catch (IllegalArgumentException rejected) {
                assertThat(rejected)
                        .as("seed %d", seed)
                        .hasMessage("the join token is malformed; check that it was copied completely");
            }
        }
    }
}
