package dev.praetor.consensus;

import dev.praetor.base.reply.Outcome;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.state.command.ApplyError;
import org.jspecify.annotations.Nullable;

/** The outcome of a proposed command. */
public sealed interface Submission {

    /**
     * The command was applied.
     *
     * @param index the index that clients see
     * @param result the state machine's result; see {@link dev.praetor.state.Applied#result()}
     */
    record Applied(long index, @Nullable Object result) implements Submission {}

    /**
     * The command was not appended to the log and never will be, so it is safe to retry, on the leader if one is known.
     */
    record NotAccepted(ErrorCode code, String reason) implements Submission {

        /** Can arrive while {@link Consensus#leadership} still reports this member as the leader, which follows later. */
        public static final NotAccepted NOT_LEADER = new NotAccepted("node is not the leader");

        public NotAccepted(String reason) {
            this(ErrorCode.OTHER, reason);
        }
    }

    /**
     * The command may or may not be applied, because of lost leadership or a shutdown. This is reported to the caller
     * and never retried.
     */
    record Unknown(String reason) implements Submission {}

    /** Returns the code of {@link #error}. */
    static ErrorCode code(Outcome<Submission> outcome) {
        return switch (outcome) {
            case Outcome.Failure<Submission>(Throwable cause) -> ErrorCode.of(cause);
            case Outcome.Success<Submission>(NotAccepted rejected) -> rejected.code();
            case Outcome.Success<Submission>(Applied(long _, ApplyError error)) -> error.code();
            case Outcome.Success<Submission> _ -> ErrorCode.OTHER;
        };
    }

    /** Returns the reason a command failed or may have failed, or an empty string if it succeeded. */
    static String error(Outcome<Submission> outcome) {
        return switch (outcome) {
            case Outcome.Failure<Submission>(Throwable cause) -> String.valueOf(cause.getMessage());
            case Outcome.Success<Submission>(Submission submission) ->
                switch (submission) {
                    case Applied applied -> applied.result() instanceof ApplyError error ? error.message() : "";
                    case NotAccepted notAccepted -> notAccepted.reason();
                    case Unknown unknown -> unknown.reason();
                };
        };
    }
}
