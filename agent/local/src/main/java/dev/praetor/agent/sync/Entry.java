package dev.praetor.agent.sync;

import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.RejectedEntry;
import java.util.Locale;

/** Names the node, a service, a check or a health report: the unit that succeeds or fails on its own. */
record Entry(Kind kind, String id) {

    static final Entry NODE = new Entry(Kind.NODE, "");

    enum Kind {
        NODE,
        SERVICE,
        CHECK,
        /** Its ID is the service's, or empty for the node. */
        HEALTH
    }

    static Entry of(SyncStep step) {
        return switch (step) {
            case SyncStep.PushNode() -> NODE;
            case SyncStep.PushService push -> ofService(push.service().id());
            case SyncStep.DropService(String id) -> ofService(id);
            case SyncStep.PushCheck(LocalCheck check) -> ofCheck(check.id());
            case SyncStep.DropCheck(String id) -> ofCheck(id);
            case SyncStep.ReportHealth report -> ofHealth(report.serviceId());
        };
    }

    static Entry ofService(String id) {
        return new Entry(Kind.SERVICE, id);
    }

    static Entry ofCheck(String id) {
        return new Entry(Kind.CHECK, id);
    }

    static Entry ofHealth(String serviceId) {
        return new Entry(Kind.HEALTH, serviceId);
    }

    /** The node is part of every comparison. */
    boolean isIn(LocalChange change) {
        return kind == Kind.NODE
                || (kind == Kind.HEALTH && id.isEmpty())
                || (kind == Kind.CHECK ? change.checks() : change.services()).contains(id);
    }

    @Override
    public String toString() {
        return kind == Kind.NODE ? RejectedEntry.NODE : kind.name().toLowerCase(Locale.ROOT) + " " + id;
    }
}
