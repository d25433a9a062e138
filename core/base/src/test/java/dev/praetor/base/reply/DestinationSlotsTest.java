package dev.praetor.base.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DestinationSlotsTest {

    private final DestinationSlots slots = new DestinationSlots(16);
    private final List<PendingReply<String>> calls = new ArrayList<>();
    private final List<Reply<String>> replies = new ArrayList<>();
    private int canceled;

    /** Offers more calls than there are slots, and returns how many started. */
    private int fill(String destination) {
        int before = calls.size();
        for (int i = 0; i < 20; i++) {
            replies.add(slots.run(destination, 1, this::call, IllegalStateException::new));
        }
        return calls.size() - before;
    }

    private Reply<String> call() {
        calls.add(new PendingReply<>(() -> canceled++));
        return calls.getLast();
    }

    @Test
    void eachDestinationLeavesHalfOfTheFreeSlots() {
        assertThat(List.of(fill("a"), fill("b"), fill("c"), fill("a"))).containsExactly(8, 4, 2, 0);
    }

    @Test
    void releasesASlotOnceHoweverTheCallEnds() {
        slots.run("a", 4, () -> Reply.of("ready"), IllegalStateException::new);
        fill("a");
        calls.get(0).succeed("done");
        calls.get(1).fail(new IllegalStateException());
        replies.forEach(Reply::cancel);
        calls.forEach(call -> call.succeed("late"));
        assertThat(canceled).isEqualTo(6);
        assertThat(fill("a")).isEqualTo(8);
    }
}
