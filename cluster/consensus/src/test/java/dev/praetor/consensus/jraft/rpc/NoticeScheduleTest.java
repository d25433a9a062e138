package dev.praetor.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import dev.praetor.build.SeedSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

final class NoticeScheduleTest {

    private final NoticeSchedule schedule = new NoticeSchedule();

    /** Returns a request with one entry of the given term. */
    private static AppendEntriesRequest entry(long index, long term, long committed) {
        return AppendEntriesRequest.newBuilder()
                .setGroupId("group")
                .setServerId("leader")
                .setPeerId("follower")
                .setTerm(term)
                .setPrevLogIndex(index - 1)
                .setPrevLogTerm(term)
                .setCommittedIndex(committed)
                .addEntries(EntryMeta.newBuilder().setTerm(term).setType(EntryType.ENTRY_TYPE_DATA))
                .build();
    }

    private void replicate(String follower, AppendEntriesRequest request) {
        schedule.sending(follower, request);
        schedule.acknowledged(follower, request);
    }

    @Test
    void aNoticeNamesTheAcknowledgedAndTheAppliedEntry() {
        replicate("b", entry(5, 2, 4));
        replicate("c", entry(5, 2, 4));
        replicate("c", entry(6, 2, 4));
        assertThat(schedule.takeDue(2)).isEmpty();

        assertThat(schedule.applied(6, 2, 0)).isTrue();

        AppendEntriesRequest.Builder expected = entry(6, 2, 6).toBuilder().clearEntries();
        assertThat(schedule.takeDue(2))
                .isEqualTo(Map.of(
                        "b", expected.build(), "c", expected.setPrevLogIndex(6).build()));
    }

    @Test
    void aSlowFollowerGetsItsNoticeWhenItAcknowledges() {
        schedule.sending("b", entry(5, 2, 4));
        assertThat(schedule.applied(5, 2, 0)).isFalse();
        assertThat(schedule.acknowledged("b", entry(5, 2, 4))).isTrue();
        assertThat(schedule.takeDue(2)).containsOnlyKeys("b");
    }

    @Test
    void theNextEntriesReplaceANotice() {
        replicate("b", entry(5, 2, 4));
        schedule.applied(5, 2, 0);
        schedule.sending("b", entry(6, 2, 5));
        assertThat(schedule.takeDue(2)).isEmpty();
    }

    @Test
    void onlyACommitThatCloselyFollowsAnotherWaitsForAPause() {
        long pause = NoticeSchedule.PAUSE.toNanos();
        replicate("b", entry(7, 2, 4));

        schedule.applied(5, 2, 0);
        assertThat(schedule.delayNanos(0)).isZero();

        schedule.applied(6, 2, 1);
        assertThat(schedule.delayNanos(1)).isEqualTo(pause);
        assertThat(schedule.delayNanos(1 + pause)).isZero();

        schedule.applied(7, 2, 1 + pause);
        assertThat(schedule.delayNanos(1 + pause)).isZero();
    }

    @Test
    void aFailedNoticeIsNotRepeated() {
        replicate("b", entry(5, 2, 4));
        schedule.applied(5, 2, 0);
        assertThat(schedule.takeDue(2)).containsOnlyKeys("b");
        assertThat(schedule.ended("b", 2)).isFalse();
    }

    @Test
    void aMemberThatHasSteppedDownSendsNone() {
        replicate("b", entry(5, 2, 4));
        schedule.applied(5, 2, 0);
        assertThat(schedule.takeDue(0)).isEmpty();
        assertThat(schedule.takeDue(3)).isEmpty();
    }

    /** The follower would commit the old leader's entry 5, which the new leader has replaced. */
    @Test
    void anotherLeadersCommitIsNotAnnouncedInTheOldTerm() {
        replicate("b", entry(5, 2, 4));
        assertThat(schedule.applied(5, 3, 0)).isFalse();
        assertThat(schedule.takeDue(2)).isEmpty();
    }

    private record Sent(String follower, AppendEntriesRequest request) {}

    /** Responses arrive in any order, also from earlier terms. The sender runs only when the schedule asks for it. */
    @ParameterizedTest
    @SeedSource(count = 20)
    void noticesAreSafeAndInformEveryFollower(long seed) {
        Random random = new Random(seed);
        List<String> followers = List.of("b", "c", "d");
        List<Sent> inFlight = new ArrayList<>();
        Map<String, Long> acknowledged = new HashMap<>();
        Map<String, Long> informed = new HashMap<>();
        long term = 1;
        long last = 0;
        long applied = 0;
        long termStart = 0;
        boolean woken = false;
        for (int step = 0; step < 500 || woken || !inFlight.isEmpty() || applied < last; step++) {
            int action = step < 500 ? random.nextInt(20) : 4 + random.nextInt(16);
            if (action < 4) {
                if (action == 0 && random.nextInt(4) == 0) {
                    term++;
                    termStart = last;
                    acknowledged.clear();
                    informed.clear();
                }
                last++;
                for (String follower : followers) {
                    Sent sent = new Sent(follower, entry(last, term, applied));
                    schedule.sending(follower, sent.request());
                    informed.merge(follower, applied, Math::max);
                    inFlight.add(sent);
                }
            } else if (action < 7 && applied < last) {
                applied++;
                woken |= schedule.applied(applied, applied > termStart ? term : term - 1, step);
            } else if (action < 10 && woken) {
                woken = false;
                for (var due : schedule.takeDue(term).entrySet()) {
                    AppendEntriesRequest notice = due.getValue();
                    assertThat(notice.getTerm()).isEqualTo(term);
                    assertThat(notice.getPrevLogIndex()).isEqualTo(acknowledged.get(due.getKey()));
                    assertThat(notice.getCommittedIndex()).isEqualTo(applied).isGreaterThan(termStart);
                    assertThat(inFlight)
                            .noneMatch(sent -> sent.follower().equals(due.getKey())
                                    && sent.request().getEntriesCount() == 0
                                    && sent.request().getTerm() == notice.getTerm());
                    long committed = Math.min(applied, notice.getPrevLogIndex());
                    assertThat(informed.put(due.getKey(), committed)).isLessThan(committed);
                    inFlight.add(new Sent(due.getKey(), notice));
                }
            } else if (!inFlight.isEmpty()) {
                Sent sent = inFlight.remove(random.nextInt(inFlight.size()));
                AppendEntriesRequest request = sent.request();
                if (request.getEntriesCount() == 0) {
                    woken |= schedule.ended(sent.follower(), request.getTerm());
                    continue;
                }
                woken |= schedule.acknowledged(sent.follower(), request);
                if (request.getTerm() == term) {
                    acknowledged.merge(sent.follower(), request.getPrevLogIndex() + 1, Math::max);
                }
            }
        }
        assertThat(informed).isEqualTo(Map.of("b", last, "c", last, "d", last));
    }
}
