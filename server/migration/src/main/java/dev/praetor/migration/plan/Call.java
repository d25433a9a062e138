package dev.praetor.migration.plan;

import dev.praetor.base.reply.Outcome;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;

/** An operation that the state machine is waiting for. Only {@link #perform} may be called by another thread. */
public final class Call<R> {

    @FunctionalInterface
    interface Operation<R> {
        R perform(Effects effects) throws IOException;
    }

    /** An operation without a result. */
    @FunctionalInterface
    interface Action {
        void run(Effects effects) throws IOException;

        default Operation<Boolean> asOperation() {
            return effects -> {
                run(effects);
                return true;
            };
        }
    }

    private final Scope scope;
    private final Operation<R> operation;
    private final Consumer<R> onSuccess;
    private final Consumer<String> onFailure;
    private boolean completed;

    Call(Scope scope, Operation<R> operation, Consumer<R> onSuccess, Consumer<String> onFailure) {
        this.scope = scope;
        this.operation = operation;
        this.onSuccess = onSuccess;
        this.onFailure = onFailure;
    }

    /** Performs the operation, and returns the outcome for {@link Migration#complete}. */
    public Outcome<R> perform(Effects effects) {
        try {
            return new Outcome.Success<>(operation.perform(effects));
        } catch (IOException | RuntimeException failure) {
            return new Outcome.Failure<>(failure);
        }
    }

    /** Returns whether the outcome still matters. If not, the operation may be interrupted. */
    public boolean isAwaited() {
        return !completed && scope.isOpen();
    }

    void complete(Outcome<R> outcome) {
        switch (outcome) {
            case Outcome.Success<R>(R value) -> finish(() -> onSuccess.accept(value));
            case Outcome.Failure<R>(Throwable cause) ->
                fail(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
        }
    }

    void fail(String reason) {
        finish(() -> onFailure.accept(reason));
    }

    private void finish(Runnable next) {
        if (isAwaited()) {
            completed = true;
            next.run();
        }
    }
}
