package dev.praetor.interop.fault.check;

import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Models a lock without lock-delay (semantics.md section 2). It has one holder at a time, and its LockIndex counts
 * acquisitions.
 */
public final class LockModel implements Model<LockModel.State, LockCall, LockResponse> {

    /**
     * The state of a lock.
     *
     * @param holder the session that holds the lock, or empty
     * @param lockIndex the number of acquisitions by a new holder
     * @param destroyed the destroyed sessions
     */
    public record State(String holder, long lockIndex, Set<String> destroyed) {}

    private static final State FREE = new State("", 0, Set.of());

    @Override
    public Object part(LockCall call) {
        return call.lock();
    }

    @Override
    public State initial() {
        return FREE;
    }

    @Override
    public boolean isReadOnly(LockCall call, @Nullable LockResponse response) {
        return call instanceof LockCall.ReadHolder
                || response instanceof LockResponse.NoSuchSession
                || response instanceof LockResponse.Changed(boolean done) && !done;
    }

    @Override
    public @Nullable State step(State state, LockCall call, @Nullable LockResponse response) {
        return switch (call) {
            case LockCall.Acquire acquire -> acquire(state, acquire.session(), response);
            case LockCall.Release release -> {
                boolean valid = state.holder().equals(release.session());
                yield changed(valid, response, state, new State("", state.lockIndex(), state.destroyed()));
            }
            case LockCall.Destroy destroy -> destroy(state, destroy.session());
            case LockCall.ReadHolder _ -> {
                boolean valid = !(response instanceof LockResponse.Holder holder)
                        || holder.session().equals(state.holder()) && holder.lockIndex() == state.lockIndex();
                yield valid ? state : null;
            }
        };
    }

    private static @Nullable State acquire(State state, String session, @Nullable LockResponse response) {
        boolean gone = state.destroyed().contains(session);
        if (response instanceof LockResponse.NoSuchSession || gone) {
            return gone && !(response instanceof LockResponse.Changed) ? state : null;
        }
        if (state.holder().equals(session)) {
            return changed(true, response, state, state);
        }
        return changed(
                state.holder().isEmpty(),
                response,
                state,
                new State(session, state.lockIndex() + 1, state.destroyed()));
    }

    private static @Nullable State changed(boolean valid, @Nullable LockResponse response, State before, State after) {
        if (response instanceof LockResponse.Changed(boolean done) && done != valid) {
            return null;
        }
        return valid ? after : before;
    }

    private static State destroy(State state, String session) {
        Set<String> destroyed = new TreeSet<>(state.destroyed());
        destroyed.add(session);
        return new State(state.holder().equals(session) ? "" : state.holder(), state.lockIndex(), destroyed);
    }

    @Override
    public boolean dependsOn(Operation<LockCall, LockResponse> operation, LockCall write) {
        return operation.input().lock().equals(write.lock());
    }
}
