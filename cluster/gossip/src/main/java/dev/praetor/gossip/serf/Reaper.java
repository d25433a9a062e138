package dev.praetor.gossip.serf;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.gossip.coordinate.CoordinateCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Reaps failed and left members after their timeout (wire-gossip.md 7.8), or immediately when they are pruned. Confined
 * to the pool's thread.
 */
final class Reaper {

    /** The tag with which a member overrides its reconnect timeout. */
    private static final String RECONNECT_TIMEOUT = "rc_tm";

    private final SerfContext core;
    private final CoordinateCache coordinates;

    Reaper(SerfContext core, CoordinateCache coordinates) {
        this.core = core;
        this.coordinates = coordinates;
    }

    /** Reaps all members whose timeout has expired. */
    void reap() {
        SerfTimings timings = core.settings.timings();
        for (KnownMember known : overdue(core.members.failed(), timings.reconnectTimeout())) {
            remove(known, false);
        }
        for (KnownMember known : overdue(core.members.left(), timings.tombstoneTimeout())) {
            remove(known, false);
        }
    }

    /** Returns the time until a failed member is reaped. */
    Duration timeLeft(KnownMember failed) {
        Duration gone = Duration.ofNanos(core.thread.nanoTime() - failed.departedNanos);
        Duration left =
                timeout(failed, core.settings.timings().reconnectTimeout()).minus(gone);
        return left.isNegative() ? Duration.ZERO : left;
    }

    private List<KnownMember> overdue(Collection<KnownMember> gone, Duration timeout) {
        long now = core.thread.nanoTime();
        List<KnownMember> overdue = new ArrayList<>();
        for (KnownMember known : gone) {
            if (now - known.departedNanos > timeout(known, timeout).toNanos()) {
                overdue.add(known);
            }
        }
        return overdue;
    }

    private Duration timeout(KnownMember known, Duration defaultTimeout) {
        String override = known.member.tag(RECONNECT_TIMEOUT);
        if (override.isEmpty()) {
            return defaultTimeout;
        }
        try {
            return GoDuration.parse(override);
        } catch (GoParseException malformed) {
            core.log.warn("serf: member {} has an invalid reconnect timeout: {}", known.name(), malformed.getMessage());
            return defaultTimeout;
        }
    }

    /**
     * @param forced whether the member is being pruned on request
     */
    void remove(KnownMember known, boolean forced) {
        core.members.remove(known);
        coordinates.forget(known.name());
        core.announcer.reaped(known, forced);
    }
}
