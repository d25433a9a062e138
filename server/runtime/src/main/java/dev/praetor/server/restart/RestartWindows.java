package dev.praetor.server.restart;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.TestSpeedup;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.heartbeat.RestartNotice;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** The client agents that have announced a restart. Holds at most one entry per member. Thread-safe. */
public final class RestartWindows {

    private static final Duration WINDOW = TestSpeedup.extend(RestartNotice.WINDOW);

    private record Identity(String name, String id) {
        static Identity of(Member member) {
            return new Identity(member.name(), member.tag("id"));
        }
    }

    private final Clock clock;

    /** When each window ends, the earliest first. */
    @GuardedBy("this")
    private final SequencedMap<Identity, Long> ends = new LinkedHashMap<>();

    public RestartWindows(Clock clock) {
        this.clock = clock;
    }

    /** Opens a window, or starts it again. Returns false unless the member is a live client agent. */
    synchronized boolean open(Member member) {
        if (member.status() != MemberStatus.ALIVE || !member.tag("role").equals("node")) {
            return false;
        }
        removeEnded();
        ends.putLast(Identity.of(member), clock.nanoTime() + WINDOW.toNanos());
        return true;
    }

    /** Returns whether a member's failure must have no effect yet. */
    public synchronized boolean covers(Member member) {
        removeEnded();
        return ends.containsKey(Identity.of(member));
    }

    @GuardedBy("this")
    private void removeEnded() {
        long now = clock.nanoTime();
        while (!ends.isEmpty() && now - ends.firstEntry().getValue() >= 0) {
            ends.pollFirstEntry();
        }
    }
}
