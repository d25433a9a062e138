package dev.praetor.server.replication;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.server.failing.Subject;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A kind of object that is written in the primary datacenter and replicated to the others. Implementations are
 * stateless and thread-safe.
 *
 * @param <S> the object as the primary lists it, possibly a stub
 * @param <R> the full object
 */
public interface ReplicatedKind<S, R> {

    /** Returns the name used in messages, such as {@code ACL policy}. */
    String name();

    /** Returns the name used in metrics, such as {@code acl-policies}. */
    String metric();

    /**
     * Lists all objects in the primary. Fails with {@link dev.praetor.protocol.RpcException}, including when the
     * response is filtered or redacted.
     */
    Reply<Listing<S>> list(Primary primary, QueryOptions options);

    /** Returns the fields of a listed object that are compared. */
    Entry entry(S listed);

    /** Returns the fields of a fetched object that are compared. */
    Entry fetchedEntry(R fetched);

    /** Returns the compared fields of all local replicas. */
    List<Entry> localEntries(StateSnapshot state);

    /**
     * Fetches the full objects for listed ones, omitting any that have since been deleted. Fails like {@link #list}.
     */
    Reply<List<R>> fetch(Primary primary, List<S> listed, QueryOptions options);

    /**
     * Returns the keys of local objects that must be deleted first because their names conflict with objects to be
     * written. They are rewritten in this round or the next, since names are unique in the primary.
     */
    default List<String> nameConflicts(StateSnapshot state, List<R> written) {
        return List.of();
    }

    /** Returns commands that delete some objects and write others, each small enough for the log. */
    List<Command> commands(List<String> removed, List<R> written);

    /** Returns how {@code doctor} names an object that cannot be stored. */
    default Subject subject(String key) {
        return Subject.of(Resource.ACL, name(), key);
    }

    /** Returns why an object must wait for one of another kind, or an empty string. */
    default String obstacle(StateSnapshot state, R written) {
        return "";
    }

    /** Returns those of the deleted objects whose deletion must wait for a change of another kind. */
    default Reply<Set<String>> stillNeeded(
            Primary primary, StateSnapshot state, Set<String> removed, QueryOptions options) {
        return Reply.of(Set.of());
    }

    /**
     * Returns whether a change is safe only after the changes of all {@linkplain #isGuard guards} have been stored.
     *
     * @param written null for a deletion
     */
    default boolean needsGuards(StateSnapshot state, String key, @Nullable R written) {
        return false;
    }

    /** Returns whether an object can restrict what another one allows. */
    default boolean isGuard(String key) {
        return false;
    }

    /** Returns how many commands may be in flight at once without delaying client writes. */
    default int maxInFlight() {
        return 1;
    }

    /** Returns whether a round may start, given the local state. */
    default boolean isReady(StateSnapshot state) {
        return true;
    }
}
