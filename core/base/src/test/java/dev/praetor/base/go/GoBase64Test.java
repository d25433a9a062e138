package dev.praetor.base.go;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GoBase64Test {
    @Test
    void jdkDecoderAgreesWithGosRules() {
        String alphabet = "AAQz9+/Bb==\n-\u0141";
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < 20_000; round++) {
            StringBuilder builder = new StringBuilder();
            random.ints(4L * random.nextInt(4), 0, alphabet.length())
                    .forEach(at -> builder.append(alphabet.charAt(at)));
            String text = builder.toString();

            GoBase64.Decoded expected = GoBase64.decodeSlowly(text);
            assertThat(GoBase64.decode(text).error()).as(text).isEqualTo(expected.error());
            assertThat(GoBase64.decode(text).bytes()).as(text).isEqualTo(expected.bytes());
        }
    }
}
