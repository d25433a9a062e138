package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.report.InstanceReport;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a change works, from the reports and health of the instances that follow it.
 *
 * <p><b>Problem.</b> An instance can accept a wrong database address and fail its next health check, so the last report
 * proves too little. Meanwhile instances come and go, and some fail for reasons that undoing the change would not cure.
 *
 * <p><b>Phases.</b> See {@link Phase}. A rollout judges the current followers, so an instance may leave or join in any
 * phase. A service that has lost all its healthy followers returns it to waiting, so that their replacements are
 * observed too. An outage restarts the observation, because the servers have old health until the agents sync again.
 *
 * <p><b>Invariant.</b> Success needs a reading, requested after the observation, in which no follower rejects, is silent
 * or has turned critical. Only a failure that began with the write, as {@link Blame} decides, is a reason to undo it.
 *
 * <p>An instance that is being replaced often turns critical before it deregisters. One critical instance beside healthy
 * ones therefore has until the end of the observation to leave. A second one fails the change at once.
 *
 * <p>An instance that an operator drains is out of the rollout, within the limits that {@link Drains} explains. If that
 * leaves too few instances, the rollout fails without blaming the change.
 *
 * <p>A warning fails a change only if it leaves a service without a passing instance. An instance that was already stopped or
 * critical is no evidence either way, so its rejection counts only if no healthy instance of its service can judge the change.
 * It is then a reason to undo the change, unless the instance had rejected the old values too.
 *
 * <p>A canary of another job is <em>borrowed</em>: neither its reports nor its health concern this change. The rollout
 * waits for its return, and fails without blaming the change if that takes too long.
 *
 * <p>Pure; not thread-safe.
 */
final class Rollout implements Judgment {

    /** @param isNew whether it began with the write */
    record Failure(String message, boolean isNew) {}

    enum Phase {
        /** Lasts until every healthy follower has reported, and all {@link Restarts} are over. */
        WAITING,
        /** Lasts until the checks have had time to fail. */
        OBSERVING,
        /**
         * Needs one more reading, because the one that ended the observation may have been held in a frozen agent or
         * server. The later that one was, the longer the checks get to catch up.
         */
        CONFIRMING,
        DECIDED
    }

    /** If the last reading of an observation is later than this, the servers were frozen or had no leader. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(2);

    /** How long to wait for a critical instance, which may be dead, if no other can judge the change. */
    private static final Duration DOWN_PATIENCE = Duration.ofSeconds(5);

    private final Predicate<InstanceReport> selected;
    private final Predicate<InstanceReport> hasSeen;
    private final Predicate<InstanceReport> isForeign;
    private final RolloutLimits limits;
    private final Restarts restarts;
    private final Blame blame;
    private final Drains drains;
    private final List<Follower> healthyBefore;

    /** The registration of each instance that has been healthy. It outlasts a report, which a restore removes. */
    private final Map<Follower.Id, Long> seenHealthy = new HashMap<>();

    private final Map<Follower.Id, Verdict> turnedCritical = new LinkedHashMap<>();
    private final Map<Follower.Id, Verdict> verdicts = new LinkedHashMap<>();
    private Set<Follower.Id> borrowed = Set.of();
    private Phase phase = Phase.WAITING;
    private Duration phaseEnd;
    private Duration observation;
    private Duration now = Duration.ZERO;
    private @Nullable Failure failure;
    private boolean unreadable;
    private boolean awaitsNewcomer;

    /**
     * @param before the reports from before the write
     * @param selected the reports to judge
     * @param hasSeen whether a report concerns a version with the change in it
     * @param isForeign whether a report concerns another job's candidate
     */
    Rollout(
            List<InstanceReport> before,
            Predicate<InstanceReport> selected,
            Predicate<InstanceReport> hasSeen,
            Predicate<InstanceReport> isForeign,
            RolloutLimits limits) {
        this.isForeign = isForeign;
        this.selected = selected;
        this.hasSeen = hasSeen;
        this.limits = limits;
        phaseEnd = limits.reports();
        Map<Follower.Id, Follower> followers = Follower.group(before, selected);
        blame = new Blame(followers);
        drains = new Drains(blame);
        healthyBefore = Follower.healthy(followers.values());
        restarts = new Restarts(limits);
        observation = limits.observation(healthyBefore);
        for (Follower follower : healthyBefore) {
            seenHealthy.put(follower.id(), follower.registration());
            verdicts.put(follower.id(), Verdict.of(follower.id(), Verdict.PENDING, ""));
        }
    }

    @Override
    public void update(List<InstanceReport> reports, Duration elapsed) {
        boolean stalled = elapsed.compareTo(deadline().plus(MAX_DELAY)) > 0
                && elapsed.compareTo(limits.reports().plus(observation)) < 0;
        now = elapsed;
        if ((unreadable || stalled) && phase != Phase.WAITING) {
            enter(Phase.OBSERVING, now.plus(observation));
        }
        unreadable = false;
        Map<Follower.Id, Follower> current = Follower.group(reports, selected);
        borrowed = reports.stream()
                .filter(isForeign)
                .map(Follower.Id::of)
                .filter(current::containsKey)
                .collect(Collectors.toSet());
        current.keySet().removeAll(borrowed);
        seenHealthy.entrySet().removeIf(seen -> {
            Follower follower = current.get(seen.getKey());
            return follower == null
                    ? seen.getValue() == 0 || borrowed.contains(seen.getKey())
                    : follower.registration() != seen.getValue();
        });
        turnedCritical.keySet().retainAll(current.keySet());
        verdicts.replaceAll((id, verdict) -> verdict.isAccepted() ? verdict : Verdict.of(id, Verdict.LEFT, ""));
        borrowed.forEach(id -> verdicts.put(id, Verdict.of(id, Verdict.PENDING, "")));
        drains.update(current.values(), id -> turnedCritical.containsKey(id) || restarts.includes(id));
        restarts.update(
                current.values().stream()
                        .filter(follower -> !drains.excuses(follower.id()))
                        .toList(),
                seenHealthy.keySet(),
                blame,
                hasSeen,
                now);
        current.values().forEach(this::judge);
        if (!isDecided()) {
            advance(current.values());
        }
    }

    private void judge(Follower follower) {
        Follower.Id id = follower.id();
        if (follower.isStopped()) {
            blame.foundStopped(follower);
        }
        if (blame.wasDown(id)) {
            turnedCritical.remove(id);
        } else if (!follower.isCritical()) {
            seenHealthy.put(id, follower.registration());
        } else if (seenHealthy.containsKey(id) && !restarts.includes(id) && !drains.excuses(id)) {
            turnedCritical.putIfAbsent(id, follower.worsened(blame.earlier(follower)));
        }
        Verdict verdict = follower.state(hasSeen);
        for (InstanceReport report : follower.reports()) {
            if (hasSeen.test(report) && report.isRejected()) {
                String excuse = blame.isStillDown(follower, report)
                        ? "already down before this run"
                        : blame.excuse(follower, report);
                verdict = Verdict.of(report, excuse);
                if (excuse.isEmpty()) {
                    verdicts.put(id, verdict);
                    decide(new Failure("an instance rejects the values", true));
                    return;
                }
            }
        }
        if (verdict.isAccepted()) {
            blame.accepted(follower);
        }
        if (turnedCritical.containsKey(id)) {
            verdicts.put(id, turnedCritical.get(id).with(follower.drain()));
        } else if (restarts.includes(id)) {
            verdicts.put(id, Verdict.of(id, Verdict.PENDING, ""));
        } else if (verdict.is(Verdict.CRITICAL) || (verdict.is(Verdict.PENDING) && follower.isStopped())) {
            // It was already down or is still starting, which says nothing about the change.
            verdicts.remove(id);
        } else {
            verdicts.put(id, verdict);
        }
    }

    private List<InstanceReport> awaited(Follower follower) {
        return follower.outstanding(hasSeen.or(InstanceReport::isStopped));
    }

    private void advance(Collection<Follower> current) {
        if (restarts.deadline().isPresent() && turnedCritical.size() <= 1) {
            enter(Phase.WAITING, limits.reports());
            return;
        }
        List<Follower> available = drains.healthyButForDrains(current);
        Failure shortage = shortage(available);
        boolean complete = shortage == null
                && borrowed.isEmpty()
                && current.stream().allMatch(follower -> awaited(follower).isEmpty());
        boolean overdue = hasReached(limits.reports());
        // An instance that was already stuck fails the run, but the others still show whether to undo the change.
        boolean reported = current.stream()
                .allMatch(follower -> awaited(follower).stream()
                        .allMatch(report -> overdue && blame.wasStuck(follower.id(), report)));
        Duration patience = Collections.min(List.of(limits.reports(), DOWN_PATIENCE));
        if (shortage != null && !overdue) {
            enter(Phase.WAITING, limits.reports());
        } else if (phase == Phase.WAITING && !hasReached(patience) && awaitsOnlyWitness(current)) {
            enter(Phase.WAITING, patience);
        } else if (phase == Phase.WAITING && !reported) {
            enter(Phase.WAITING, Collections.max(List.of(phaseEnd, limits.reports())));
        } else if (phase == Phase.WAITING && shortage == null && reported) {
            observation = limits.observation(available);
            boolean isEmpty = available.isEmpty() && count(Verdict.DRAINED) == verdicts.size();
            enter(Phase.OBSERVING, isEmpty ? now : now.plus(observation));
        }
        boolean ended = phase != Phase.OBSERVING && hasReached(phaseEnd) && (complete || overdue);
        if (phase == Phase.OBSERVING && hasReached(phaseEnd)) {
            enter(Phase.CONFIRMING, now.plus(Collections.min(List.of(now.minus(phaseEnd), MAX_DELAY))));
        }
        awaitsNewcomer = phase == Phase.CONFIRMING && !complete && !overdue;
        if (turnedCritical.size() > 1
                || (!turnedCritical.isEmpty() && (ended || shortage(Follower.healthy(current)) != null))) {
            decide(new Failure("a health check started to fail", true));
        } else if (ended) {
            conclude(current, shortage);
        }
    }

    /** Whether a service without a healthy instance has a critical one that may still report. */
    private boolean awaitsOnlyWitness(Collection<Follower> current) {
        Set<String> served =
                Follower.healthy(current).stream().map(Follower::service).collect(Collectors.toSet());
        return current.stream()
                .filter(follower -> follower.isCritical() && !served.contains(follower.service()))
                .anyMatch(follower ->
                        follower.any(report -> !hasSeen.test(report) && !blame.wasStuck(follower.id(), report)));
    }

    /** Keeps a rollout in its current phase until at least this time. */
    void postpone(Duration end) {
        phaseEnd = Collections.max(List.of(phaseEnd, end));
    }

    private void enter(Phase next, Duration end) {
        phase = next;
        phaseEnd = end;
    }

    private @Nullable Failure shortage(List<Follower> healthy) {
        Set<String> services = healthy.stream().map(Follower::service).collect(Collectors.toSet());
        for (Follower earlier : healthyBefore) {
            // If all programs stop while their checks were passing, the new files may have stopped them.
            boolean wasRunning =
                    !blame.wasDown(earlier.id()) || !earlier.checks().areMissing();
            if (wasRunning && !services.contains(earlier.service())) {
                return new Failure(
                        "service " + GoQuote.quote(earlier.service()) + " has lost all its healthy instances", true);
            }
        }
        return healthy.size() >= limits.minInstances()
                ? null
                : new Failure(
                        "found " + KeyFiles.count(healthy.size(), "healthy instance") + ", but -min-instances is "
                                + limits.minInstances(),
                        healthyBefore.stream()
                                        .filter(earlier -> !blame.wasDown(earlier.id()))
                                        .count()
                                >= limits.minInstances());
    }

    private void conclude(Collection<Follower> current, @Nullable Failure shortage) {
        decide(borrowed.isEmpty() ? shortage : new Failure("an instance is still a canary of another job", false));
        borrowed.forEach(id -> verdicts.put(id, Verdict.of(id, Verdict.SILENT, "it is a canary of another job")));
        List<Follower> healthy = Follower.healthy(current);
        Failure afterDrains = shortage(healthy);
        if (shortage == null && afterDrains != null) {
            decide(new Failure(
                    "a drain has left too few instances to show that the change works: " + afterDrains.message(),
                    false));
        }
        requirePassingInstances(healthy);
        Set<String> judged = healthy.stream()
                .filter(follower -> follower.state(hasSeen).isAccepted())
                .map(Follower::service)
                .collect(Collectors.toSet());
        for (Follower follower : current) {
            boolean hasWitness = follower.isHidden() ? !judged.isEmpty() : judged.contains(follower.service());
            for (InstanceReport report : follower.reports()) {
                if (hasSeen.test(report)
                        && report.isRejected()
                        && !(hasWitness && blame.isStillDown(follower, report))) {
                    boolean isNew = blame.excuse(follower, report).isEmpty();
                    if (isNew) {
                        verdicts.put(follower.id(), Verdict.of(report, ""));
                    }
                    decide(new Failure("an instance rejects the " + (isNew ? "values" : "stored values"), isNew));
                }
            }
            for (InstanceReport report : awaited(follower)) {
                verdicts.put(
                        follower.id(),
                        Verdict.of(
                                follower.id(),
                                Verdict.SILENT,
                                "no report within " + GoDuration.format(limits.reports())));
                decide(new Failure("an instance did not report", !blame.wasStuck(follower.id(), report)));
            }
        }
    }

    private void requirePassingInstances(List<Follower> healthy) {
        Set<String> passing = healthy.stream()
                .filter(Follower::isPassing)
                .map(Follower::service)
                .collect(Collectors.toSet());
        for (Follower follower : healthy) {
            Follower earlier = blame.earlier(follower);
            if (!passing.contains(follower.service())
                    && earlier.isPassing()
                    && follower.hasOwnWarning()
                    && !blame.wasDown(follower.id())) {
                verdicts.put(follower.id(), follower.worsened(earlier));
                decide(new Failure(
                        "service " + GoQuote.quote(follower.service()) + " has no passing instance left", true));
            }
        }
    }

    /** Keeps the first failure, except that a new one takes precedence. */
    private void decide(@Nullable Failure found) {
        enter(Phase.DECIDED, now);
        if (failure == null || (found != null && found.isNew() && !failure.isNew())) {
            failure = found;
        }
    }

    /** An observation may use the time that the wait has left, so that an election at its end undoes nothing. */
    @Override
    public void unreadable(String error, Duration elapsed) {
        now = elapsed;
        unreadable = true;
        if (hasReached(
                phase == Phase.WAITING
                        ? Collections.max(List.of(limits.reports(), deadline()))
                        : limits.reports().plus(observation))) {
            String message = "the reports could not be read: " + error;
            verdicts.replaceAll(
                    (id, verdict) -> verdict.is(Verdict.PENDING) ? Verdict.of(id, Verdict.SILENT, message) : verdict);
            decide(new Failure(message, true));
        }
    }

    private boolean hasReached(Duration time) {
        return now.compareTo(time) >= 0;
    }

    @Override
    public boolean isDecided() {
        return phase == Phase.DECIDED;
    }

    @Override
    public Duration deadline() {
        return restarts.deadline().orElse(awaitsNewcomer ? limits.reports() : phaseEnd);
    }

    boolean isRestarting(Follower.Id instance) {
        return restarts.includes(instance);
    }

    boolean isDrained(Follower.Id instance) {
        return drains.excuses(instance);
    }

    Phase phase() {
        return phase;
    }

    boolean isUnreadable() {
        return unreadable;
    }

    int count(String status) {
        return (int)
                verdicts.values().stream().filter(verdict -> verdict.is(status)).count();
    }

    /** Returns null unless the rollout has failed. */
    @Nullable
    Failure failure() {
        return failure;
    }

    /** Returns the verdicts so far, without the instances that still have time to report. */
    List<Verdict> verdicts() {
        return verdicts.values().stream()
                .filter(verdict -> !verdict.is(Verdict.PENDING))
                .toList();
    }
}
