package dev.praetor.migration.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LeaderCodecFuzzTest {
    private static final RaftServer LEADER = new RaftServer("leader", "127.0.0.1:8300");
    private static final byte[] APPEND =
            RaftCodec.encode(LEADER, AppendEntries.configuration(7, 100, 6, List.of(LEADER)));
    private static final byte[] INSTALL =
            RaftCodec.encode(LEADER, new InstallSnapshot(7, 100, 6, List.of(LEADER), 90, 1 << 20));

    private static LeaderMessage decode(byte[] request) throws IOException {
        return LeaderCodec.decode(request[0], Arrays.copyOfRange(request, 1, request.length));
    }

    @Test
    void readsTheVotersOfEntriesAndSnapshots() throws IOException {
        assertThat(decode(APPEND).voters()).containsExactly("leader");
        assertThat(decode(INSTALL))
                .isEqualTo(new LeaderMessage.Snapshot(7, "leader", 100, 6, 1 << 20, Set.of("leader")));
    }

    @Test
    void rejectsAnEntryFromALaterTermAndOtherMessages() {
        byte[] future = RaftCodec.encode(LEADER, AppendEntries.configuration(7, 100, 6, 8, List.of(LEADER)));

        assertThatThrownBy(() -> decode(future)).hasMessageEndingWith("entry 101 of term 8 is out of order");
        assertThatThrownBy(() -> decode(RaftCodec.timeoutNow(LEADER))).hasMessageEndingWith("unexpected type 3");
    }

    @Test
    void damagedRequestsAreHandledOrFailCleanly() {
        Random random = new Random(Seed.VALUE);
        int rounds = 20_000;
        int rejected = 0;
        ConsulLog log = new ConsulLog("standby", 1 << 10);
        for (int round = 0; round < rounds; round++) {
            byte[] valid = random.nextBoolean() ? APPEND : INSTALL;
            byte[] request = Arrays.copyOf(valid, random.nextInt(4) > 0 ? valid.length : 1 + random.nextInt(300));
            for (int count = random.nextInt(3); count >= 0; count--) {
                request[random.nextInt(request.length)] = (byte) random.nextInt();
            }
            log = round % 8 == 0 ? new ConsulLog("standby", 1 << 10) : log;
            try {
                LeaderMessage message = decode(request);
                RaftResponse response = log.receive(message);
                assertThat(response.term()).isEqualTo(message.term());
                assertThat(response.lastLog()).isNotNegative();
            } catch (IOException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isStrictlyBetween(0, rounds);
    }
}
