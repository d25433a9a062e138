package dev.praetor.migration.plan;

import dev.praetor.model.migration.ConsulServerLog;
import java.io.IOException;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/**
 * A group of calls and timers that are abandoned together. None of their callbacks runs after the scope is closed, so
 * a step that gives up closes its scope and need not guard against late responses.
 */
final class Scope {

    /** How long a Consul server may take to respond to a small message. */
    static final long MESSAGE_TIMEOUT = 3_000;

    @FunctionalInterface
    interface Request<R> {
        R send(Effects effects, ConsulServerLog server) throws IOException;
    }

    private final Scheduler scheduler;
    private final BooleanSupplier parentOpen;
    private boolean open = true;

    /** Creates a scope that {@link Context#abandon} closes too. */
    Scope(Scheduler scheduler) {
        this(scheduler, scheduler.untilAbandoned());
    }

    Scope(Scheduler scheduler, BooleanSupplier parentOpen) {
        this.scheduler = scheduler;
        this.parentOpen = parentOpen;
    }

    boolean isOpen() {
        return open && parentOpen.getAsBoolean();
    }

    void close() {
        open = false;
    }

    void after(long delay, Runnable task) {
        scheduler.schedule(delay, this::isOpen, task);
    }

    <R> Call<R> call(long timeout, Call.Operation<R> operation, Consumer<R> onSuccess, Consumer<String> onFailure) {
        Call<R> call = new Call<>(this, operation, onSuccess, onFailure);
        scheduler.send(call);
        scheduler.schedule(timeout, call::isAwaited, () -> call.fail("no response within " + timeout + " ms"));
        return call;
    }

    /** Changes Praetor's cluster. There is no timeout, so that a later change cannot overtake this one. */
    void change(Call.Action action, Runnable onSuccess, Consumer<String> onFailure) {
        scheduler.send(new Call<>(this, action.asOperation(), _ -> onSuccess.run(), onFailure));
    }

    <R> void callEach(Collection<ConsulServerLog> servers, Request<R> request, Consumer<Responses<R>> next) {
        callEach(servers, MESSAGE_TIMEOUT, request, next);
    }

    /** Calls the servers in parallel, and continues when each has responded or failed. */
    <R> void callEach(
            Collection<ConsulServerLog> servers, long timeout, Request<R> request, Consumer<Responses<R>> next) {
        if (servers.isEmpty()) {
            next.accept(new Responses<>());
        }
        collect(servers, timeout, request, (_, responses) -> {
            if (responses.count() == servers.size()) {
                next.accept(responses);
            }
        });
    }

    /**
     * Like {@link #callEach}, but a frozen server cannot delay the step for the whole timeout. Once {@code enough}
     * servers have responded, the others get a grace period, and their calls are then abandoned.
     *
     * @param grace computes that period from the time that has passed
     */
    <R> void callEnough(
            Collection<ConsulServerLog> servers,
            int enough,
            long timeout,
            LongUnaryOperator grace,
            Request<R> request,
            Consumer<Responses<R>> next) {
        if (servers.isEmpty()) {
            next.accept(new Responses<>());
        }
        long started = scheduler.now();
        Scope calls = new Scope(scheduler, this::isOpen);
        calls.collect(servers, timeout, request, (server, responses) -> {
            Runnable finish = () -> {
                calls.close();
                next.accept(responses);
            };
            if (responses.count() == servers.size()) {
                finish.run();
            } else if (responses.servers().size() == enough
                    && responses.servers().contains(server)) {
                calls.after(grace.applyAsLong(scheduler.now() - started), finish);
            }
        });
    }

    /** Calls the servers in parallel. Whenever one responds or fails, reports it with all responses so far. */
    <R> void collect(
            Collection<ConsulServerLog> servers,
            long timeout,
            Request<R> request,
            BiConsumer<ConsulServerLog, Responses<R>> afterEach) {
        Responses<R> responses = new Responses<>();
        for (ConsulServerLog server : servers) {
            call(
                    timeout,
                    effects -> request.send(effects, server),
                    value -> {
                        responses.add(server, value);
                        afterEach.accept(server, responses);
                    },
                    reason -> {
                        responses.addFailure(server, reason);
                        afterEach.accept(server, responses);
                    });
        }
    }
}
