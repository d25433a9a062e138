package dev.praetor.consensus.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MarkTest {
    private static final Mark MARK =
            new Mark(new Position(90, 4), new Position(80, 3), new Position(60, 2), List.of("a", "b", "c"));

    @Test
    void ignoresTheRestOfALongerMark() {
        assertThat(Mark.decode(Arrays.copyOf(MARK.encode(), 200))).isEqualTo(MARK);
        assertThat(Mark.decode(Mark.EMPTY.encode())).isEqualTo(Mark.EMPTY);
    }

    @Test
    void rejectsEveryFlippedBitAndTruncation() {
        for (int bit = 0; bit < MARK.encode().length * 8; bit++) {
            byte[] bytes = MARK.encode();
            assertThat(Mark.decode(Arrays.copyOf(bytes, bit / 8))).isNull();
            bytes[bit / 8] ^= (byte) (1 << bit % 8);
            assertThat(Mark.decode(bytes)).isNull();
        }
    }

    /** The oracle is every log of three entries with terms up to 3. */
    @Test
    void positionsConflictOnlyIfNoLogHasBoth() {
        Set<List<Position>> together = new HashSet<>();
        for (int code = 0; code < 27; code++) {
            int[] terms =
                    IntStream.of(code % 3, code / 3 % 3, code / 9).sorted().toArray();
            for (int pair = 0; pair < 9; pair++) {
                together.add(List.of(new Position(pair % 3, terms[pair % 3]), new Position(pair / 3, terms[pair / 3])));
            }
        }
        for (int code = 0; code < 81; code++) {
            Position one = new Position(code % 3, code / 3 % 3);
            Position other = new Position(code / 9 % 3, code / 27);
            assertThat(one.conflictsWith(other))
                    .as("%s, %s", one, other)
                    .isEqualTo(!together.contains(List.of(one, other)));
        }
    }
}
