package dev.praetor.cli.command.kv;

import dev.praetor.model.report.InstanceReport;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows the instances after a rollback, until they have recovered or the time is up. Pure; not thread-safe. */
final class Recovery implements Judgment {

    private final Predicate<InstanceReport> selected;
    private final Predicate<InstanceReport> hasSeen;
    private final Blame blame;
    private final Duration deadline;
    private @Nullable List<Verdict> states;
    private boolean decided;

    /**
     * @param before the reports from before the write that was undone
     * @param hasSeen whether a report concerns a version after the rollback
     */
    Recovery(
            List<InstanceReport> before,
            Predicate<InstanceReport> selected,
            Predicate<InstanceReport> hasSeen,
            Duration deadline) {
        this.selected = selected;
        this.hasSeen = hasSeen;
        this.deadline = deadline;
        blame = new Blame(Follower.group(before, selected));
    }

    @Override
    public void update(List<InstanceReport> reports, Duration elapsed) {
        Collection<Follower> followers = Follower.group(reports, selected).values();
        states = followers.stream().map(follower -> follower.state(hasSeen)).toList();
        decided = elapsed.compareTo(deadline) >= 0 || followers.stream().allMatch(this::hasSettled);
    }

    private boolean hasSettled(Follower follower) {
        return follower.isCritical()
                ? blame.wasDown(follower.id()) || follower.isDrained()
                : follower.outstanding(hasSeen).isEmpty() && !follower.isWorseThan(blame.earlier(follower));
    }

    @Override
    public void unreadable(String error, Duration elapsed) {
        states = null;
        decided = elapsed.compareTo(deadline) >= 0;
    }

    @Override
    public boolean isDecided() {
        return decided;
    }

    @Override
    public Duration deadline() {
        return deadline;
    }

    /** Returns the state of each instance, or null if the last reading failed. */
    @Nullable
    List<Verdict> states() {
        return states;
    }
}
