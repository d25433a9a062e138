package dev.praetor.gossip.serf;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import org.slf4j.Logger;

/** Reports each member event once to the log, the serf snapshot and the listener. Confined to the pool's thread. */
final class Announcer {

    private final RejoinLog rejoinLog;
    private final PoolListener listener;
    private final Logger log;

    Announcer(RejoinLog rejoinLog, PoolListener listener, Logger log) {
        this.rejoinLog = rejoinLog;
        this.listener = listener;
        this.log = log;
    }

    void joined(KnownMember known) {
        log.info("serf: EventMemberJoin: {} {}", known.name(), known.ip());
        rejoinLog.alive(known.member);
        emit(MemberEvent.Kind.JOINED, known.member);
    }

    void failed(KnownMember known) {
        log.info("serf: EventMemberFailed: {} {}", known.name(), known.ip());
        rejoinLog.gone(known.name());
        emit(MemberEvent.Kind.FAILED, known.member);
    }

    /**
     * @param suffix {@code " (forced)"} for a force-leave, otherwise {@code ""}
     */
    void left(KnownMember known, String suffix) {
        log.info("serf: EventMemberLeave{}: {} {}", suffix, known.name(), known.ip());
        rejoinLog.gone(known.name());
        emit(MemberEvent.Kind.LEFT, known.member);
    }

    void updated(KnownMember known) {
        log.info("serf: EventMemberUpdate: {}", known.name());
        emit(MemberEvent.Kind.UPDATED, known.member);
    }

    /**
     * @param forced whether the member was pruned
     */
    void reaped(KnownMember known, boolean forced) {
        if (forced) {
            log.info("serf: EventMemberReap (forced): {} {}", known.name(), known.ip());
        } else {
            log.info("serf: EventMemberReap: {}", known.name());
        }
        emit(MemberEvent.Kind.REAPED, known.member);
    }

    private void emit(MemberEvent.Kind kind, Member member) {
        MemberEvent event = new MemberEvent(kind, member);
        guarded(() -> listener.member(event));
    }

    void event(UserEvent event) {
        rejoinLog.event(event.time());
        guarded(() -> listener.event(event));
    }

    void suspected(String name) {
        guarded(() -> listener.suspected(name));
    }

    void refuted(String name) {
        guarded(() -> listener.refuted(name));
    }

    /** A listener that throws must not stop gossip. */
    private void guarded(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException cause) {
            log.error("serf: a listener failed", cause);
        }
    }
}
