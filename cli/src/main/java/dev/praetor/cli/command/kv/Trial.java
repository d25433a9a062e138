package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoDuration;
import dev.praetor.model.candidate.CancelReason;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Judges the canaries of a candidate. A {@link Rollout} does the waiting and observing, but it excuses much, because
 * undoing a stored change has a cost. Dropping a candidate has none, so a trial fails as soon as a canary does anything
 * but apply it and stay as healthy as it was.
 *
 * <p>Only a report that names the candidate is evidence, and only while it is fresh: a canary that is cut off returns to
 * the stored version without being able to say so. Canaries therefore repeat their reports, and a trial succeeds only
 * once each has done so after the observation.
 *
 * <p>A canary that is drained, or whose mirror stops, interrupts the trial. Nothing is stored, but the change is not blamed.
 *
 * <p>Not thread-safe.
 */
final class Trial implements Judgment {

    private static final Duration CONFIRMATION_STEP = Duration.ofMillis(250);

    private record Subject(Follower.Id instance, String prefix) {}

    /** The latest repetition of a report, and when the trial first read it. */
    private record Heartbeat(@Unsigned long modifyIndex, Duration at) {}

    private final List<Follower> canaries;
    private final Predicate<InstanceReport> selected;
    private final Predicate<InstanceReport> hasSeen;
    private final BooleanSupplier hasEnded;
    private final Rollout rollout;
    private final Set<Follower.Id> applied = new HashSet<>();
    private final Map<Follower.Id, Verdict> objections = new LinkedHashMap<>();
    private final Map<Subject, Heartbeat> heartbeats = new LinkedHashMap<>();
    private Duration previousReading = Duration.ZERO;
    private Duration observedUntil = Duration.ZERO;
    private List<InstanceReport> latest = List.of();
    private @Nullable String failure;

    /**
     * @param following selects the reports that cover a changed key
     * @param hasEnded whether the servers have said that the candidate is no longer active
     */
    Trial(
            String candidate,
            CanaryChoice choice,
            Predicate<InstanceReport> following,
            RolloutLimits limits,
            BooleanSupplier hasEnded) {
        this.hasEnded = hasEnded;
        canaries = choice.canaries();
        selected = following.and(choice.reports());
        hasSeen = report -> report.candidate().equals(candidate);
        rollout = new Rollout(
                canaries.stream().flatMap(canary -> canary.reports().stream()).toList(),
                selected,
                hasSeen,
                _ -> false,
                limits.withMinInstances(canaries.size()));
    }

    @Override
    public void update(List<InstanceReport> reports, Duration elapsed) {
        latest = reports;
        reports.stream()
                .filter(selected.and(hasSeen))
                .forEach(report -> heartbeats.merge(
                        new Subject(Follower.Id.of(report), report.prefix()),
                        new Heartbeat(report.modifyIndex(), elapsed),
                        (known, read) -> known.modifyIndex() == read.modifyIndex() ? known : read));
        if (rollout.phase() != Rollout.Phase.CONFIRMING) {
            observedUntil = elapsed;
        } else if (heartbeats.values().stream().anyMatch(last -> last.at().compareTo(observedUntil) <= 0)) {
            rollout.postpone(elapsed.plus(CONFIRMATION_STEP));
        }
        rollout.update(reports, elapsed);
        Map<Follower.Id, Follower> current = Follower.group(reports, selected);
        canaries.forEach(canary -> judge(canary, current.get(canary.id())));
        heartbeats.forEach((subject, last) -> {
            // This reading may have been delayed, but it was requested after the previous one.
            if (previousReading.minus(last.at()).compareTo(Candidate.MAX_SILENCE) >= 0) {
                Follower.Id id = subject.instance();
                object(
                        id,
                        Verdict.of(id, Verdict.SILENT, "no report for " + GoDuration.format(Candidate.MAX_SILENCE)),
                        "a canary stopped reporting");
            }
        });
        previousReading = elapsed;
        if (failure == null && hasEnded.getAsBoolean()) {
            failure = "the candidate has ended";
        }
    }

    private void judge(Follower earlier, @Nullable Follower canary) {
        Follower.Id id = earlier.id();
        if (canary == null) {
            object(id, Verdict.of(id, Verdict.LEFT, ""), "a canary has left");
            return;
        }
        Verdict state = canary.state(hasSeen);
        InstanceReport report = state.report();
        if (state.is(ConfigReport.REJECTED) && report != null && FixedReasons.isInterruption(report.reason())) {
            object(id, Verdict.of(id, Verdict.LEFT, report.reason()), "a canary's mirror has interrupted the trial");
            return;
        }
        if (state.is(Verdict.DRAINED) && rollout.isDrained(id)) {
            object(
                    id,
                    state,
                    "a canary was drained, which interrupted the trial. Run again to choose another instance");
            return;
        }
        if (canary.isStopped()) {
            object(
                    id,
                    Verdict.of(id, ConfigReport.RESTART_NEEDED, ConfigReport.NOT_RUNNING),
                    "a canary's program is not running, so it cannot try the change. Run again to choose another"
                            + " instance");
            return;
        }
        if (!state.is(ConfigReport.REJECTED) && canary.isWorseThan(earlier)) {
            if (!rollout.isRestarting(id)) {
                object(
                        id,
                        canary.worsened(earlier).with(canary.drain()),
                        canary.isCritical() ? "a canary turned critical" : "a canary's health got worse");
            }
            return;
        }
        switch (state.status()) {
            case ConfigReport.APPLIED -> applied.add(id);
            case ConfigReport.REJECTED -> object(id, state, "a canary rejects the values");
            case ConfigReport.RESTART_NEEDED ->
                object(
                        id,
                        state,
                        "a canary needs a restart to use the values, so it cannot try them. Run without -canary");
            default -> {
                if (applied.contains(id)) {
                    object(
                            id,
                            Verdict.of(id, Verdict.LEFT, "it returned to the stored version"),
                            "a canary stopped using the candidate");
                }
            }
        }
    }

    private void object(Follower.Id id, Verdict verdict, String message) {
        objections.putIfAbsent(id, verdict);
        failure = Objects.requireNonNullElse(failure, message);
    }

    @Override
    public void unreadable(String error, Duration elapsed) {
        rollout.unreadable(error, elapsed);
    }

    @Override
    public boolean isDecided() {
        return failure != null || rollout.isDecided();
    }

    @Override
    public Duration deadline() {
        return rollout.deadline();
    }

    Rollout rollout() {
        return rollout;
    }

    /** Returns the last reading, with the reports of all instances. */
    List<InstanceReport> latest() {
        return latest;
    }

    /** Returns null unless the trial has failed. */
    @Nullable
    String failure() {
        Rollout.Failure general = rollout.failure();
        return failure != null || general == null ? failure : general.message();
    }

    /** Returns the failure as history records it. */
    CancelReason cancelReason() {
        return switch (objections.values().stream()
                .findFirst()
                .map(Verdict::status)
                .orElse("")) {
            case ConfigReport.REJECTED -> CancelReason.REJECTED;
            case ConfigReport.RESTART_NEEDED -> CancelReason.RESTART_NEEDED;
            case Verdict.CRITICAL -> CancelReason.UNHEALTHY;
            case Verdict.DRAINED -> CancelReason.DRAINED;
            default -> CancelReason.UNCONFIRMED;
        };
    }

    /** Returns warnings that name the changed keys that canaries have ignored. */
    List<String> unread(Function<InstanceReport, String> reasons) {
        return ReportText.unread(
                latest.stream().filter(selected.and(hasSeen)),
                "a canary of service %s did not read these keys, so it has not tried them: %s",
                reasons);
    }

    List<Verdict> verdicts() {
        Map<Follower.Id, Verdict> all = new LinkedHashMap<>();
        rollout.verdicts().forEach(verdict -> all.put(new Follower.Id(verdict.node(), verdict.serviceId()), verdict));
        all.putAll(objections);
        return canaries.stream()
                .map(canary -> all.get(canary.id()))
                .filter(Objects::nonNull)
                .toList();
    }
}
