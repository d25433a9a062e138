package dev.praetor.agent.dns.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ResponseReaderTest {

    private static final DnsName NAME = Objects.requireNonNull(DnsName.parse("www.example.org"));
    private static final DnsQuestion QUESTION = new DnsQuestion(NAME, RecordTypes.A, RecordTypes.CLASS_IN);

    private static byte[] answer() {
        MessageWriter writer = new MessageWriter(true);
        for (int word : new int[] {99, 0x8183, 1, 2, 0, 0}) {
            writer.writeShort(word);
        }
        writer.question(QUESTION);
        DnsName other = Objects.requireNonNull(NAME.prepend("other"));
        writer.record(ResourceRecord.pointer(/* owner= */ NAME, RecordTypes.CNAME, 30, /* name= */ other));
        writer.record(ResourceRecord.address(other, 40, new byte[] {1, 2, 3, 4}));
        return writer.toByteArray();
    }

    @Test
    void readsResponseRecords() throws Exception {
        byte[] answer = answer();
        assertThat(ResponseReader.responseCode(answer, 99, QUESTION)).isEqualTo(ResponseCodes.NAME_ERROR);
        assertThat(ResponseReader.answers(answer)).hasSize(2).last().satisfies(record -> {
            assertThat(record.owner()).hasToString("other.www.example.org.");
            assertThat(record.ttl()).isEqualTo(40);
        });
    }

    @Test
    void rejectsAMismatchedIdOrQuestion() throws Exception {
        byte[] answer = answer();
        assertThat(ResponseReader.responseCode(answer, 98, QUESTION)).isEqualTo(-1);
        DnsQuestion other = new DnsQuestion(NAME, RecordTypes.AAAA, RecordTypes.CLASS_IN);
        assertThat(ResponseReader.responseCode(answer, 99, other)).isEqualTo(-1);
    }

    @Test
    void readsAnyBytesWithoutFailing() throws Exception {
        long seed = Seed.VALUE;
        SplittableRandom random = new SplittableRandom(seed);
        byte[] answer = answer();
        for (int i = 0; i < 100_000; i++) {
            byte[] broken = java.util.Arrays.copyOf(answer, random.nextInt(answer.length + 20));
            for (int n = random.nextInt(4); n > 0 && broken.length > 0; n--) {
                broken[random.nextInt(broken.length)] = (byte) random.nextInt(256);
            }
            if (ResponseReader.responseCode(broken, 99, QUESTION) >= 0) {
                assertThat(ResponseReader.answers(broken)).as("seed %d", seed).hasSizeLessThan(10);
            }
        }
    }
}
