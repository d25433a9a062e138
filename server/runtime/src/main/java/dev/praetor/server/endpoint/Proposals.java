package dev.praetor.server.endpoint;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.history.Author;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.server.admission.CheckedConsensus;
import dev.praetor.server.auth.Authors;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.command.Stamp;
import dev.praetor.state.precondition.Precondition;
import dev.praetor.state.receipt.Skipped;
import java.util.function.Consumer;
import java.util.function.Function;

/** Proposes client writes to the Raft log and reports failures in Consul's wording. Thread-safe. */
public final class Proposals {

    private static final String LEADERSHIP_LOST = "leadership lost while committing log";

    private final CheckedConsensus consensus;
    private final CheckedConsensus.Proposer proposer;
    private final Stamp stamp;

    /** Creates proposals that history attributes to the cluster; see {@link #by}. */
    public Proposals(CheckedConsensus consensus) {
        this(consensus, command -> consensus.apply(command, Consensus.ANY_TERM), Stamp.of(Author.CLUSTER));
    }

    private Proposals(CheckedConsensus consensus, CheckedConsensus.Proposer proposer, Stamp stamp) {
        this.consensus = consensus;
        this.proposer = proposer;
        this.stamp = stamp;
    }

    /** Returns proposals that history attributes to the caller of a request, and that carry its ticket. */
    public Proposals by(Permissions caller) {
        return by(caller, Author.REQUEST);
    }

    /** Like {@link #by(Permissions)}, with another of the causes in {@link Author}. */
    public Proposals by(Permissions caller, String cause) {
        return by(caller, cause, "");
    }

    /** Like {@link #by(Permissions, String)}, with the caller's description of the write. */
    public Proposals by(Permissions caller, String cause, String message) {
        Author author = Authors.of(caller, cause).withMessage(message);
        return new Proposals(consensus, proposer, Stamp.of(author).with(caller.ticket()));
    }

    /**
     * Runs a write whose permission check or plan reads the state. The precondition's facts stay true until the write is
     * applied; see {@link CheckedConsensus#holding}.
     *
     * @param write must propose only through its argument, and must not call this method again
     */
    public <T> Reply<T> holding(Precondition precondition, Object request, Function<Proposals, Reply<T>> write) {
        return consensus.holding(precondition, request, held -> write.apply(new Proposals(consensus, held, stamp)));
    }

    /**
     * Proposes a catalog command whose permission check still holds when it is applied.
     *
     * @param check throws if the caller may not change the rows of a state
     */
    public Reply<Submission.Applied> proposeToCatalog(
            Command command, Permissions caller, Consumer<StateSnapshot> check) {
        // A denied request must not delay other writes.
        StateSnapshot checked = state();
        check.accept(checked);
        if (StoredPermissions.coverWholeCatalog(caller)
                && !SharedNodeRules.govern(command.request())
                && !StoredPermissions.dependsOnStoredCode(caller, command.request())) {
            return by(caller).propose(command, "");
        }
        requireWithinLimits(command);
        return by(caller).holding(Precondition.onCatalog(command), command.request(), held -> {
            if (state().index() != checked.index()) {
                check.accept(state());
            }
            return held.propose(command, "");
        });
    }

    /** Rejects a catalog command that would grow too much when applied. Call it before building its precondition. */
    public void requireWithinLimits(Command command) {
        try {
            CatalogLimits.check(command.request(), state());
        } catch (CommandRejectedException tooLarge) {
            throw RpcException.from(tooLarge);
        }
    }

    /** Returns this server's latest state, for validating a command. */
    public StateSnapshot state() {
        return consensus.snapshot();
    }

    /**
     * Proposes a command and completes when it is applied.
     *
     * @param request must not contain a token, because the log stores none
     * @param errorPrefix prepended to error messages
     * @return fails with {@link RpcException} if the state machine rejected the command or the outcome is unknown, or
     *     with {@link NotLeaderException} if this server is not the leader, in which case retrying is safe
     */
    public Reply<Submission.Applied> propose(CommandType type, Record request, String errorPrefix) {
        return propose(new Command(type, request), errorPrefix);
    }

    /** Like {@link #propose(CommandType, Record, String)}, for a complete command. */
    public Reply<Submission.Applied> propose(Command command, String errorPrefix) {
        try {
            CatalogLimits.check(command.request(), state());
        } catch (CommandRejectedException tooLarge) {
            return Reply.failed(RpcException.from(tooLarge));
        }
        return proposer.propose(command.stamped(stamp)).map(submission -> switch (submission) {
            case Submission.Applied applied -> requireSuccess(applied, errorPrefix);
            case Submission.NotAccepted notAccepted -> throw toException(notAccepted, errorPrefix);
            case Submission.Unknown unknown ->
                throw RpcException.prefixed(errorPrefix, ErrorCode.OUTCOME_UNKNOWN, LEADERSHIP_LOST);
        });
    }

    /** Fails if a key rule or the quota would reject a command that writes keys. Proposes nothing. */
    public Reply<Void> dryRun(Command command) {
        return consensus
                .dryRun(command)
                .then(rejection -> rejection.isEmpty() ? Reply.done() : Reply.failed(toException(rejection.get(), "")));
    }

    private static Submission.Applied requireSuccess(Submission.Applied applied, String errorPrefix) {
        if (applied.result() instanceof ApplyError(ErrorCode code, String message)) {
            throw RpcException.prefixed(errorPrefix, code, message);
        }
        // The endpoint must not continue as if its own request had been applied.
        if (applied.result() instanceof Skipped skipped) {
            throw skipped == Skipped.EXPIRED
                    ? new RpcException(ErrorCode.TICKET_EXPIRED, ErrorMessages.TICKET_EXPIRED)
                    : new RpcException(
                            ErrorCode.OUTCOME_UNKNOWN, ErrorMessages.OUTCOME_UNKNOWN + "another attempt came first");
        }
        return applied;
    }

    /**
     * Only a server that is not the leader reports a retryable error. If the leader rejects a proposal, it may be
     * overloaded, and a retry would add to the load.
     */
    private RuntimeException toException(Submission.NotAccepted notAccepted, String errorPrefix) {
        if (consensus.leadership().leading() && !notAccepted.equals(Submission.NotAccepted.NOT_LEADER)) {
            // Consul's prefix would make a mistake in a value look like a failure of the cluster.
            String prefix = notAccepted.code() == ErrorCode.INVALID_VALUE ? "" : errorPrefix;
            return RpcException.prefixed(prefix, notAccepted.code(), notAccepted.reason());
        }
        return new NotLeaderException(notAccepted.reason());
    }
}
