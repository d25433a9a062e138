package dev.praetor.server.replicas;

import dev.praetor.base.reply.Outcome;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;

/** Starts a comparison once per interval, and soon after a server has joined or restarted. Owned by the leader's executor. */
final class ComparisonSchedule implements LeaderTask {
    private static final Duration SURVEY_INTERVAL = Duration.ofMinutes(1);

    private final Duration interval;
    private final Peers peers;
    private final Results results;
    private final Initiator initiator;
    private final TaskSchedule schedule;

    ComparisonSchedule(Duration interval, Peers peers, Results results, Initiator initiator, TaskSchedule schedule) {
        this.interval = interval;
        this.peers = peers;
        this.results = results;
        this.initiator = initiator;
        this.schedule = schedule;
    }

    @Override
    public void start(long term) {
        schedule.after(interval.compareTo(SURVEY_INTERVAL) < 0 ? interval : SURVEY_INTERVAL, () -> survey(term));
    }

    @Override
    public void stop() {
        schedule.cancel();
    }

    private void survey(long term) {
        Executor callbacks = schedule.callbacks();
        peers.survey("")
                .whenDone(outcome -> callbacks.execute(() -> {
                    if (outcome instanceof Outcome.Success<List<Replica>>(List<Replica> replicas)
                            && replicas.stream()
                                            .filter(replica ->
                                                    replica.response().ready())
                                            .count()
                                    > 1
                            && results.isOutdated(interval, replicas)) {
                        initiator.startIfIdle(term);
                    }
                    start(term);
                }));
    }
}
