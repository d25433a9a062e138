package dev.praetor.migration.plan;

import dev.praetor.model.migration.ConsulServerLog;
import java.io.IOException;
import java.util.Collection;
import java.util.function.Consumer;

/** A group of calls and timers. None of their callbacks runs after the scope is closed. */
final class Scope {

    /** How long a Consul server may take to respond to a small message. */
    static final long MESSAGE_TIMEOUT = 3_000;

    @FunctionalInterface
    interface Request<R> {
        R send(Effects effects, ConsulServerLog server) throws IOException;
    }

    private final Agenda agenda;
    private boolean open = true;

    Scope(Agenda agenda) {
        this.agenda = agenda;
    }

    boolean isOpen() {
        return open;
    }

    void close() {
        open = false;
    }

    void after(long delay, Runnable task) {
        agenda.schedule(delay, this::isOpen, task);
    }

    <R> void call(long timeout, Call.Operation<R> operation, Consumer<R> onSuccess, Consumer<String> onFailure) {
        Call<R> call = new Call<>(this, operation, onSuccess, onFailure);
        agenda.send(call);
        agenda.schedule(timeout, call::isAwaited, () -> call.fail("no response within " + timeout + " ms"));
    }

    /** Changes Praetor's cluster. There is no timeout, so that a later change cannot overtake this one. */
    void change(Call.Action action, Runnable onSuccess, Consumer<String> onFailure) {
        agenda.send(new Call<>(this, action.asOperation(), _ -> onSuccess.run(), onFailure));
    }

    <R> void callEach(Collection<ConsulServerLog> servers, Request<R> request, Consumer<Responses<R>> next) {
        callEach(servers, MESSAGE_TIMEOUT, request, next);
    }

    /** Calls the servers in parallel, and continues when each has responded or failed. */
    <R> void callEach(
            Collection<ConsulServerLog> servers, long timeout, Request<R> request, Consumer<Responses<R>> next) {
        Responses<R> responses = new Responses<>();
        int expected = servers.size();
        Runnable continueIfComplete = () -> {
            if (responses.count() == expected) {
                next.accept(responses);
            }
        };
        for (ConsulServerLog server : servers) {
            call(
                    timeout,
                    effects -> request.send(effects, server),
                    value -> {
                        responses.add(server, value);
                        continueIfComplete.run();
                    },
                    reason -> {
                        responses.addFailure(server, reason);
                        continueIfComplete.run();
                    });
        }
        continueIfComplete.run();
    }
}
