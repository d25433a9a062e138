package dev.praetor.state.search;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.search.SearchResult;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.tree.Cursor;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Scans a bounded part of one snapshot for the terms of a query. It examines only visible rows and always stops at a
 * visible row, because the cursor is returned to the caller. Single use; not thread-safe.
 */
public final class Search {

    private final StateSnapshot state;
    private final SearchQuery query;
    private final SearchTerms terms;
    private final Authorizer authorizer;
    private final Access keyAccess;
    private final TopMatches best;
    private final Bounds bounds;
    private int rows;
    private long valueBytes;

    /**
     * Limits the work of one request. The row that exceeds a limit is still examined.
     *
     * @param rows the number of rows
     * @param valueBytes the total size of values
     */
    public record Bounds(int rows, long valueBytes) {

        /** Scales the limits down for a query with several terms, each of which scans the rows again. */
        public Bounds dividedAmongTerms(SearchQuery query) {
            int cost = new SearchTerms(query.text()).cost();
            return new Bounds(Math.ceilDiv(rows, cost), Math.ceilDiv(valueBytes, cost));
        }
    }

    /**
     * The result of a search.
     *
     * @param hidden whether the caller's permissions exclude any name of the searched kinds, existing or not
     */
    public record Result(SearchResult response, boolean hidden) {}

    private Search(StateSnapshot state, SearchQuery query, Authorizer authorizer, Access keyAccess, Bounds bounds) {
        this.state = state;
        this.query = query;
        this.terms = new SearchTerms(query.text());
        this.authorizer = authorizer;
        this.keyAccess = keyAccess;
        this.bounds = bounds;
        this.best = new TopMatches(query.limit(), query.range().last());
    }

    /**
     * Runs a search.
     *
     * @param authorizer the caller's permissions
     * @param keyAccess the access needed to find a key
     */
    public static Result run(
            StateSnapshot state, SearchQuery query, Authorizer authorizer, Access keyAccess, Bounds bounds) {
        return new Search(state, query, authorizer, keyAccess, bounds).result();
    }

    private Result result() {
        ScanPosition end = null;
        for (SearchCategory kind : SearchCategory.values()) {
            if (end == null && query.kinds().contains(kind)) {
                end = scan(kind);
            }
        }
        ScanRange range = query.range();
        ScanRange.Ranked last = best.lastIfMore();
        String next = "";
        if (last != null) {
            next = new ScanRange(range.from(), end, last).text();
        } else if (end != null) {
            next = new ScanRange(end, null, null).text();
        }
        return new Result(new SearchResult(best.matches(), next, range.last() == null ? rows : 0), isRestricted());
    }

    /**
     * Whether the caller's permissions hide anything. This ignores which rows exist, because a caller could otherwise
     * use forged cursors to probe for hidden names.
     */
    private boolean isRestricted() {
        return !query.kinds().stream().allMatch(this::readsAll);
    }

    private boolean readsAll(SearchCategory kind) {
        return switch (kind) {
            case SERVICE, INSTANCE ->
                authorizer.allowsAll(Resource.SERVICE, Access.READ) && authorizer.allowsAll(Resource.NODE, Access.READ);
            case NODE -> authorizer.allowsAll(Resource.NODE, Access.READ);
            case SESSION -> authorizer.allowsAll(Resource.SESSION, Access.READ);
            case KEY, VALUE -> authorizer.allowsAll(Resource.KEY, keyAccess);
        };
    }

    private @Nullable ScanPosition scan(SearchCategory kind) {
        return switch (kind) {
            case SERVICE -> scan(kind, new ServiceRows(state, terms, authorizer));
            case NODE -> scan(kind, new NodeRows(state, terms, authorizer));
            case INSTANCE -> scan(kind, new InstanceRows(state, terms, authorizer));
            case SESSION -> scan(kind, new SessionRows(state, terms, authorizer));
            case KEY -> scan(kind, new KeyRows(state, terms, visibleKeys()));
            case VALUE -> scan(kind, new ValueRows(state, terms, visibleKeys()));
        };
    }

    private VisibleKeys visibleKeys() {
        return new VisibleKeys(authorizer.allowedNames(Resource.KEY, keyAccess));
    }

    /** Scans the rows of one kind. Returns the end of the range if it lies among them. */
    private <R> @Nullable ScanPosition scan(SearchCategory kind, Rows<R> source) {
        ScanPosition from = query.range().from();
        if (kind.compareTo(from.kind()) < 0) {
            return null;
        }
        Cursor<R> cursor = source.tree().from(kind == from.kind() ? from.row().array() : new byte[0]);
        while (cursor.next()) {
            byte[] key = cursor.key();
            R row = cursor.value();
            byte[] visible = source.visibleFrom(key, row);
            if (!Arrays.equals(visible, key)) {
                if (visible == null) {
                    return null;
                }
                cursor.seek(visible);
                continue;
            }
            if (isEnd(kind, key)) {
                return new ScanPosition(kind, Bytes.wrap(key));
            }
            rows++;
            valueBytes += source.valueBytes(row);
            MatchQuality quality = source.matchQuality(key, row);
            if (quality != null) {
                best.offer(quality, kind, key, () -> source.match(row));
            }
        }
        return null;
    }

    private boolean isEnd(SearchCategory kind, byte[] key) {
        ScanPosition to = query.range().to();
        return rows >= bounds.rows() || valueBytes >= bounds.valueBytes() || (to != null && !to.isAfter(kind, key));
    }
}
