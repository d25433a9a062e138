package dev.praetor.gossip.serf;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.swim.Node;
import java.time.Duration;
import org.slf4j.Logger;

/**
 * Translates memberlist's node events into member status changes (wire-gossip.md 7.5, 7.6). A node that joins becomes
 * alive, or leaving if a leave intent is buffered. A node that goes away becomes left if it announced a leave, and
 * failed otherwise. Confined to the pool's thread.
 */
final class NodeEventHandler {

    /** A failed member that returns within this time counts as flapping. */
    private static final Duration FLAP_TIMEOUT = Duration.ofSeconds(60);

    private final SerfContext core;
    private final RecentIntents recent;
    private final Logger log;

    NodeEventHandler(SerfContext core, RecentIntents recent) {
        this.core = core;
        this.recent = recent;
        this.log = core.log;
    }

    void joined(Node node) {
        KnownMember known = core.members.get(node.name());
        if (known == null) {
            known = newMember(node);
        } else {
            boolean flapping = known.status() == MemberStatus.FAILED
                    && core.thread.nanoTime() - known.departedNanos < FLAP_TIMEOUT.toNanos();
            if (flapping) {
                core.metrics.flapped();
            }
            known.rejoined = known.status() == MemberStatus.LEFT;
            core.members.update(known, member(node, MemberStatus.ALIVE));
        }
        core.metrics.joined();
        core.announcer.joined(known);
    }

    private KnownMember newMember(Node node) {
        RecentIntents.Intent intent = recent.of(node.name());
        boolean leaving = intent != null && intent.leaves();
        KnownMember known = new KnownMember(
                member(node, leaving ? MemberStatus.LEAVING : MemberStatus.ALIVE), intent == null ? 0 : intent.time());
        core.members.add(known);
        return known;
    }

    void left(Node node) {
        KnownMember known = core.members.get(node.name());
        if (known == null) {
            return;
        }
        switch (known.status()) {
            case LEAVING -> {
                markDeparted(known, MemberStatus.LEFT);
                core.metrics.left();
                core.announcer.left(known, "");
            }
            case ALIVE -> {
                markDeparted(known, MemberStatus.FAILED);
                core.metrics.failed();
                core.announcer.failed(known);
            }
            default -> log.warn("serf: Bad state when leave: {}", known.status().text());
        }
    }

    private void markDeparted(KnownMember known, MemberStatus status) {
        known.departedNanos = core.thread.nanoTime();
        core.members.status(known, status);
    }

    void updated(Node node) {
        KnownMember known = core.members.get(node.name());
        if (known == null) {
            return;
        }
        core.members.update(known, member(node, known.status()));
        core.announcer.updated(known);
    }

    private Member member(Node node, MemberStatus status) {
        return new Member(node.name(), node.address(), Tags.decode(node.meta(), log), status, node.versions());
    }
}
