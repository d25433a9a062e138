package dev.praetor.server.ca;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConsulProviderState;
import dev.praetor.model.connect.CALeafRequest;
import dev.praetor.model.connect.CARequest;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.connect.CaStateModule;
import dev.praetor.state.connect.CaTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the CA's commands to the Raft log within one term. Thread-safe. */
final class CaLog {

    private final Consensus consensus;
    private final long term;

    /** The callers that wait for the next index; null unless an entry is in flight. */
    @GuardedBy("this")
    private @Nullable List<PendingReply<Long>> waiting;

    CaLog(Consensus consensus, long term) {
        this.consensus = consensus;
        this.term = term;
    }

    /** Replaces the CA's state, unless it has changed since {@code basis}. */
    Reply<Boolean> replace(
            StateSnapshot basis, CAConfiguration config, List<CARoot> roots, @Nullable CAConsulProviderState key) {
        CARequest request = new CARequest(
                CARequest.SET_ROOTS_AND_CONFIG, "", CaTables.version(basis), roots, config, key, new WriteRequest(""));
        return apply(CaStateModule.CONNECT_CA, request).map(applied -> {
            if (!Boolean.TRUE.equals(applied.result())) {
                throw new TryAgainException("could not atomically update roots and config");
            }
            return true;
        });
    }

    /** Returns the index of an entry that is proposed after this call. Concurrent callers share an entry. */
    Reply<Long> nextIndex() {
        PendingReply<Long> reply = new PendingReply<>();
        synchronized (this) {
            if (waiting != null) {
                waiting.add(reply);
                return reply;
            }
            waiting = new ArrayList<>();
        }
        commit(List.of(reply));
        return reply;
    }

    private void commit(List<PendingReply<Long>> batch) {
        apply(CaStateModule.CONNECT_CA_LEAF, CALeafRequest.INCREMENT_INDEX)
                .map(applied -> (Long) Objects.requireNonNull(applied.result()))
                .whenDone(outcome -> {
                    List<PendingReply<Long>> next;
                    synchronized (this) {
                        next = Objects.requireNonNull(waiting);
                        waiting = next.isEmpty() ? null : new ArrayList<>();
                    }
                    if (!next.isEmpty()) {
                        commit(next);
                    }
                    batch.forEach(reply -> reply.complete(outcome));
                });
    }

    private Reply<Submission.Applied> apply(CommandType type, Record request) {
        return consensus.apply(new Command(type, request), term).map(submission -> switch (submission) {
            case Submission.Applied(long _, ApplyError(ErrorCode code, String message)) ->
                throw new RpcException(code, message);
            case Submission.Applied applied -> applied;
            case Submission.NotAccepted(ErrorCode code, String reason) ->
                throw consensus.leadership().leading()
                        ? new RpcException(code, reason)
                        : new NotLeaderException(reason);
            case Submission.Unknown _ ->
                throw new RpcException(ErrorCode.OUTCOME_UNKNOWN, "leadership lost while committing log");
        });
    }
}
