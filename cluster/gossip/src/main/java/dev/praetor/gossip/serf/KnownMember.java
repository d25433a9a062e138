package dev.praetor.gossip.serf;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.wire.Unsigned;

/** A member and this pool's private state about it. Confined to the pool's thread. */
final class KnownMember {

    /** The public view of the member. */
    Member member;

    /** The Lamport time of the last status change, or 0 if there was none. */
    @Unsigned
    long statusTime;

    /** When the member failed or left, in nanoseconds on the pool's clock. Meaningless while it is alive. */
    long departedNanos;

    /** Whether the member last became alive after it had left. */
    boolean rejoined;

    KnownMember(Member member, @Unsigned long statusTime) {
        this.member = member;
        this.statusTime = statusTime;
    }

    String name() {
        return member.name();
    }

    MemberStatus status() {
        return member.status();
    }

    /** Returns the IP address, formatted for log messages. */
    String ip() {
        return GoAddress.text(member.address().getAddress());
    }
}
