package dev.praetor.state.search;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.search.SearchMatch;
import dev.praetor.model.session.Session;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.tree.OrderedTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sessions, by ID and name. */
record SessionRows(StateSnapshot state, SearchTerms terms, Authorizer authorizer) implements Rows<Session> {

    @Override
    public OrderedTree<Session> tree() {
        return state.table(SessionTables.SESSIONS).rows();
    }

    @Override
    public byte @Nullable [] visibleFrom(byte[] key, Session session) {
        return authorizer.allows(Resource.SESSION, Access.READ, session.node()) ? key : Rows.next(key);
    }

    @Override
    public @Nullable MatchQuality matchQuality(byte[] key, Session session) {
        return terms.match(List.of(SearchField.name(session.id()), SearchField.name(session.name())));
    }

    @Override
    public SearchMatch match(Session session) {
        return new SearchMatch(SearchCategory.SESSION.text(), session.name(), session.node(), session.id(), "");
    }
}
