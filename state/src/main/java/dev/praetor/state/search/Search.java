package dev.praetor.state.search;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.search.SearchAnswer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.tree.Cursor;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a text in one state, a bounded part of it. Sees only what the caller may see, and stops only there, as the place where the next request goes on is
 * told to the caller. Used once, by one thread.
 */
public final class Search {

    private final StateSnapshot state;
    private final Question question;
    private final Authorizer rights;
    private final Access ofKeys;
    private final Best best;
    private final Bounds bounds;
    private int rows;
    private long valueBytes;

    /**
     * How much is looked through at once. The row that exceeds a bound is still looked at.
     *
     * @param rows keys, services, nodes and so on
     * @param valueBytes of values
     */
    public record Bounds(int rows, long valueBytes) {}

    /**
     * What came of it.
     *
     * @param hidden whether the caller's permissions exclude any name of the searched kinds, existing or not
     */
    public record Result(SearchAnswer answer, boolean hidden) {}

    private Search(StateSnapshot state, Question question, Authorizer rights, Access ofKeys, Bounds bounds) {
        this.state = state;
        this.question = question;
        this.rights = rights;
        this.ofKeys = ofKeys;
        this.bounds = bounds;
        this.best = new Best(question.limit(), question.stretch().last());
    }

    /**
     * Searches.
     *
     * @param rights of the caller
     * @param ofKeys the access to a key that it takes to find it
     */
    public static Result run(StateSnapshot state, Question question, Authorizer rights, Access ofKeys, Bounds bounds) {
        return new Search(state, question, rights, ofKeys, bounds).result();
    }

    private Result result() {
        Place end = null;
        for (Kind kind : Kind.values()) {
            if (end == null && question.kinds().contains(kind)) {
                end = lookThrough(kind);
            }
        }
        Stretch stretch = question.stretch();
        Stretch.Ranked last = best.lastOfMore();
        String next = "";
        if (last != null) {
            next = new Stretch(stretch.from(), end, last).text();
        } else if (end != null) {
            next = new Stretch(end, null, null).text();
        }
        return new Result(new SearchAnswer(best.matches(), next, stretch.last() == null ? rows : 0), isRestricted());
    }

    /** Depends on the permissions alone. If it depended on the rows, a forged cursor could probe for hidden names. */
    private boolean isRestricted() {
        return !question.kinds().stream().allMatch(this::readsAll);
    }

    private boolean readsAll(Kind kind) {
        return switch (kind) {
            case SERVICE, INSTANCE ->
                rights.allowsAll(Resource.SERVICE, Access.READ) && rights.allowsAll(Resource.NODE, Access.READ);
            case NODE -> rights.allowsAll(Resource.NODE, Access.READ);
            case SESSION -> rights.allowsAll(Resource.SESSION, Access.READ);
            case KEY, VALUE -> rights.allowsAll(Resource.KEY, ofKeys);
        };
    }

    private @Nullable Place lookThrough(Kind kind) {
        SearchText text = new SearchText(question.text());
        return switch (kind) {
            case SERVICE -> lookThrough(kind, new ServiceRows(state, text, rights));
            case NODE -> lookThrough(kind, new NodeRows(state, text, rights));
            case INSTANCE -> lookThrough(kind, new InstanceRows(state, text, rights));
            case SESSION -> lookThrough(kind, new SessionRows(state, text, rights));
            case KEY -> lookThrough(kind, new KeyRows(state, text, visibleKeys()));
            case VALUE -> lookThrough(kind, new ValueRows(state, text, visibleKeys()));
        };
    }

    private VisibleKeys visibleKeys() {
        return new VisibleKeys(rights.allowedNames(Resource.KEY, ofKeys));
    }

    /** Looks through the rows of one kind; answers where the stretch ends when it does so among them. */
    private <R> @Nullable Place lookThrough(Kind kind, Rows<R> of) {
        Place from = question.stretch().from();
        if (kind.compareTo(from.kind()) < 0) {
            return null;
        }
        Cursor<R> cursor = of.tree().from(kind == from.kind() ? from.row().array() : new byte[0]);
        while (cursor.next()) {
            byte[] key = cursor.key();
            R row = cursor.value();
            byte[] visible = of.visibleFrom(key, row);
            if (!Arrays.equals(visible, key)) {
                if (visible == null) {
                    return null;
                }
                cursor.seek(visible);
                continue;
            }
            if (isEnd(kind, key)) {
                return new Place(kind, Bytes.wrap(key));
            }
            rows++;
            valueBytes += of.valueBytes(row);
            Fit fit = of.fit(key, row);
            if (fit != null) {
                best.offer(fit, kind, key, () -> of.match(row));
            }
        }
        return null;
    }

    private boolean isEnd(Kind kind, byte[] key) {
        Place to = question.stretch().to();
        return rows >= bounds.rows() || valueBytes >= bounds.valueBytes() || (to != null && !to.isAfter(kind, key));
    }
}
