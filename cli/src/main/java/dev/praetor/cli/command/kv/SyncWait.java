package dev.praetor.cli.command.kv;

import dev.praetor.base.text.ShellWord;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.report.InstanceDrain;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The steps of {@code kv sync -wait}: finds the followers, has a {@link Rollout} judge them, and undoes a failed change.
 *
 * @param candidate the ID of this run's candidate, or empty
 * @param selected the reports that concern the sync
 * @param reasons returns a report's reason as it may be printed
 */
record SyncWait(
        ReportWatcher watcher,
        String candidate,
        Predicate<InstanceReport> selected,
        RolloutLimits limits,
        Function<InstanceReport, String> reasons,
        DrainText drains,
        SyncOutput output,
        SignalNotice notice) {

    /** Lets the instances report on a rollback even if the observation is shorter. */
    private static final Duration MIN_RECOVERY = Duration.ofSeconds(5);

    /** Selects the reports that cover a changed key. */
    static Predicate<InstanceReport> following(List<KeyChange> changes) {
        NavigableSet<String> keys = new TreeSet<>();
        changes.forEach(change -> keys.add(change.key()));
        return report -> {
            String first = keys.ceiling(report.prefix());
            return first != null && report.follows(first);
        };
    }

    /** Selects the reports that cover a key that an earlier run with the same files may have changed. */
    static Predicate<InstanceReport> following(SourceDirectory source, String prefix, boolean prune) {
        return report -> {
            if (prefix.startsWith(report.prefix())) {
                return true;
            }
            String name = report.prefix().substring(prefix.length());
            return source.hasFileStartingWith(name) || (prune && source.lacks(name));
        };
    }

    /**
     * Returns the reports before a write, or throws if the write could not be judged.
     *
     * @param writes false for a plan, whose token need not see the instances
     */
    ReportWatcher.Reading prepare(boolean writes, Terminal terminal) throws ClientException {
        ReportWatcher.Reading reading = watcher.read();
        if (!reading.unsupported().isEmpty()) {
            throw new ClientException("nothing was written: " + reading.unsupported());
        }
        // Critical instances count, because the change may be their fix.
        int visible = Follower.group(reading.reports(), selected.and(report -> !report.isRedacted()))
                .size();
        if (writes && visible == 0 && reading.filtering() == AclFiltering.CERTAIN) {
            throw new ClientException(
                    "nothing was written: ACLs hide the instances that -wait would wait for. The token"
                            + " needs service:read on them, and key:read on the prefixes that they follow");
        }
        boolean filtered = reading.filtering().report(AclFiltering.Listing.CONFIG_REPORTS, terminal);
        if (visible < limits.minInstances() && (writes || !filtered)) {
            throw new ClientException("nothing was written: found " + KeyFiles.count(visible, "instance")
                    + " following the changed keys, but -min-instances is " + limits.minInstances()
                    + ". Start the instances, or lower it for this run");
        }
        if (candidate.isEmpty()) {
            limits.shortfall(healthy(reading.reports(), selected)).ifPresent(output::warn);
        }
        if (!writes) {
            warnOfUnreported();
        }
        return reading;
    }

    private static List<Follower> healthy(List<InstanceReport> reports, Predicate<InstanceReport> selected) {
        return Follower.healthy(Follower.group(reports, selected).values());
    }

    /** Judges the values that were already stored at an index, perhaps by a job that died during its wait. */
    void confirm(@Unsigned long index, Terminal terminal) throws ClientException {
        ReportWatcher.Reading reading = watcher.read();
        if (!reading.unsupported().isEmpty()) {
            if (limits.minInstances() > 0) {
                throw new ClientException(reading.unsupported());
            }
            output.warn(reading.unsupported());
            return;
        }
        reading.filtering().report(AclFiltering.Listing.CONFIG_REPORTS, terminal);
        // With nothing to undo, it does not matter when a rejection began, so any from a healthy instance ends the
        // wait.
        List<InstanceReport> before = reading.reports().stream()
                .filter(report -> !report.isRejected() || Follower.isCritical(report))
                .toList();
        Rollout rollout = new Rollout(
                before,
                selected,
                storedSince(index).or(report -> !report.pending() && !report.isOnCandidate()),
                this::isForeign,
                limits);
        notice.announce("the wait was interrupted");
        Rollout.Failure failure = judge(rollout);
        if (failure != null) {
            throw new ClientException(failure.message()
                    + ". This run wrote nothing, so it has nothing to undo. Find the last change with"
                    + " \"praetor history\"");
        }
    }

    /** Returns true if a write works and false if it was undone. Throws if it fails and stays in place. */
    boolean follow(List<InstanceReport> before, SyncWriter writer, @Unsigned long applied) throws ClientException {
        notice.announce("the wait was interrupted, and the change stays in place. " + undoAdvice(applied));
        output.applied(writer.changes().size(), applied);
        Rollout.Failure failure = judge(new Rollout(before, selected, storedSince(applied), this::isForeign, limits));
        @Unsigned long written = writer.wasRestored(applied) ? afterRestore(writer) : applied;
        if (failure == null) {
            // After a later write to the same keys, the instances were judged on other values.
            if (!candidate.isEmpty() && writer.isOverwritten(written)) {
                throw new ClientException(
                        "the change was stored, but someone has written to one of its keys since. Review a new plan");
            }
            return true;
        }
        if (!failure.isNew()) {
            throw new ClientException(
                    failure.message() + ". That did not begin with this change, which stays in place");
        }
        if (!writer.undoable()) {
            throw new ClientException(failure.message() + ", and the change stays in place. " + undoAdvice(written));
        }
        output.failed(failure.message());
        notice.announce("the rollback was interrupted, and the change may still be in place. " + undoAdvice(written));
        @Unsigned long undone = undo(writer, written);
        notice.announce("the change was rolled back, but the wait for the instances was interrupted");
        output.rolledBack(undone);
        output.recovered(recover(before, selected, undone), this::explain);
        return false;
    }

    /** A restore gives every key a new index, which is returned. Throws if the snapshot did not have the change. */
    private @Unsigned long afterRestore(SyncWriter writer) throws ClientException {
        @Unsigned long index = writer.indexIfStored();
        if (index == 0) {
            throw new ClientException(
                    "a snapshot was restored during the wait, and it does not have the change. Review a new plan");
        }
        output.warn("a snapshot was restored during the wait. It has the change.");
        return index;
    }

    /** Returns the text that follows a verdict's status. */
    String explain(Verdict verdict) {
        InstanceReport report = verdict.report();
        String text = report == null ? "" : reasons.apply(report);
        text += text.isEmpty() || verdict.note().isEmpty() ? verdict.note() : " (" + verdict.note() + ")";
        InstanceDrain drain = verdict.drain();
        if (drain == null) {
            return text;
        }
        return ((verdict.is(Verdict.DRAINED) ? "" : text + ", then drained ") + drains.of(verdict.node(), drain))
                .strip();
    }

    private void warnOfUnreported() {
        watcher.readWithUnreported()
                .map(rows -> ReportText.unreported(rows, selected))
                .orElse(List.of("cannot tell whether all instances report, because the reports could not be read."))
                .forEach(output::warn);
    }

    /** Waits for instances to return to the version stored at an index. Returns their states, or null if unknown. */
    @Nullable
    List<Verdict> recover(List<InstanceReport> before, Predicate<InstanceReport> affected, @Unsigned long index)
            throws ClientException {
        Duration limit = Collections.max(List.of(
                limits.observation(healthy(before, affected)),
                Collections.min(List.of(limits.reports(), MIN_RECOVERY))));
        Recovery recovery = new Recovery(before, affected, storedSince(index), limit);
        await(recovery, _ -> {});
        return recovery.states();
    }

    private static Predicate<InstanceReport> storedSince(@Unsigned long index) {
        return report -> report.covers(index) && !report.isOnCandidate();
    }

    private boolean isForeign(InstanceReport report) {
        return report.isOnCandidate() && !report.candidate().equals(candidate);
    }

    private Rollout.@Nullable Failure judge(Rollout rollout) throws ClientException {
        await(rollout, output.progress(rollout));
        output.instances(rollout.verdicts(), this::explain);
        if (candidate.isEmpty()) {
            ReportText.unread(
                            rollout.verdicts().stream().map(Verdict::report).filter(Objects::nonNull),
                            "an instance of service %s did not read these keys: %s",
                            reasons)
                    .forEach(output::warn);
        }
        if (rollout.failure() != null) {
            return rollout.failure();
        }
        warnOfUnreported();
        if (rollout.verdicts().stream().allMatch(verdict -> verdict.isStopped() || verdict.is(Verdict.DRAINED))) {
            output.warn(
                    "No healthy instance follows the keys, so nothing shows that they work. Use -min-instances to make"
                            + " this an error.");
        }
        return null;
    }

    void await(Judgment judgment, Consumer<Duration> progress) throws ClientException {
        try {
            watcher.await(judgment, progress);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClientException(notice.message());
        }
    }

    private @Unsigned long undo(SyncWriter writer, @Unsigned long written) throws ClientException {
        try {
            return writer.undo(written);
        } catch (ClientException e) {
            // After a conflict, the later write may be a fix.
            throw new ClientException("the rollback failed: " + e.getMessage()
                    + (e.status() == 409 ? "" : "\nThe change may still be in place. " + undoAdvice(written)));
        }
    }

    private String undoAdvice(@Unsigned long written) {
        String prefix = watcher.prefix();
        return "To undo it, run: praetor rollback " + (prefix.isEmpty() ? "-all" : "-prefix=" + ShellWord.of(prefix))
                + " -to=" + (written - 1) + " -cas=" + written + " -yes";
    }
}
