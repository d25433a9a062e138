package dev.praetor.cli.command.kv;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the instances that are critical only because an operator has drained them or their node.
 *
 * <p>A drain is deliberate, and the operator may stop the program next. Like a deregistration, it therefore <em>excuses</em>
 * the instance: its health no longer counts for or against a change. Three rules keep that from hiding a bad change:
 *
 * <ul>
 *   <li>A check that failed before the drain still counts, because the failure may be the reason for the drain.
 *   <li>A check that fails during the drain counts if the service has no healthy instance left to show that the change works.
 *   <li>An instance that returns with a failing check must recover in the time that {@link Restarts} allows.
 * </ul>
 *
 * <p>Pure; not thread-safe.
 */
final class Drains {

    private final Blame blame;
    private Set<Follower.Id> excused = Set.of();

    Drains(Blame blame) {
        this.blame = blame;
    }

    /** @param wasFailing whether an earlier reading has shown an instance with a failing check and no drain */
    void update(Collection<Follower> current, Predicate<Follower.Id> wasFailing) {
        excused = current.stream()
                .filter(follower -> follower.isDrained() && !follower.failedBeforeDrain())
                .filter(follower -> !(follower.hasFailingCheck() && wasFailing.test(follower.id())))
                .map(Follower::id)
                .collect(Collectors.toSet());
    }

    boolean excuses(Follower.Id instance) {
        return excused.contains(instance);
    }

    /** Returns the healthy instances, and those that would presumably be healthy if nobody had drained them since the write. */
    List<Follower> healthyButForDrains(Collection<Follower> current) {
        List<Follower> healthy = Follower.healthy(current);
        Set<String> working = healthy.stream().map(Follower::service).collect(Collectors.toSet());
        return Stream.concat(
                        healthy.stream(),
                        current.stream()
                                .filter(follower -> excuses(follower.id()) && !blame.wasDown(follower.id()))
                                .filter(follower -> working.contains(follower.service())
                                        || !(follower.hasFailingCheck() || follower.isStopped())))
                .toList();
    }
}
