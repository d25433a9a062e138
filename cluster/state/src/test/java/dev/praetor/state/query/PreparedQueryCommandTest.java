package dev.praetor.state.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.query.QueryTemplateOptions;
import dev.praetor.model.query.ServiceQueryBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Machine;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.modules.MessageType;
import org.junit.jupiter.api.Test;

/** Covers semantics.md section 9, with the messages of http-api.md row 96. */
class PreparedQueryCommandTest {

    private static final QueryTemplateOptions TEMPLATE =
            new QueryTemplateOptions(QueryTemplateOptions.NAME_PREFIX_MATCH, "", false);

    private final Machine machine = new Machine();

    private static PreparedQueryBuilder query(String id, String name) {
        return new PreparedQueryBuilder()
                .id(id)
                .name(name)
                .service(new ServiceQueryBuilder().service("web").build());
    }

    private String apply(String operation, PreparedQueryBuilder query) {
        Object result = machine.apply(
                MessageType.PREPARED_QUERY,
                new PreparedQueryRequest("dc1", operation, query.build(), new WriteRequest("")));
        return result instanceof ApplyError error ? error.message() : "";
    }

    private String set(PreparedQueryBuilder query) {
        return apply(PreparedQueryRequest.UPDATE, query);
    }

    private String resolveId(String name) {
        PreparedQuery query = FindPreparedQuery.byName(machine.snapshot(), name);
        return query == null ? "" : query.id();
    }

    @Test
    void keepsCreateIndex() {
        assertThat(apply(PreparedQueryRequest.CREATE, query("a", "n"))).isEmpty();
        long created = machine.index();
        assertThat(set(query("A", "m"))).isEmpty();
        assertThat(machine.query(new ListPreparedQueries())).hasSize(1);
        PreparedQuery query = machine.query(new GetPreparedQuery("a"));
        assertThat(query.name()).isEqualTo("m");
        assertThat(query.raftIndex()).isEqualTo(new RaftIndex(created, machine.index()));
        assertThat(apply(PreparedQueryRequest.DELETE, query("a", ""))).isEmpty();
        assertThat(machine.query(new ListPreparedQueries())).isEmpty();
    }

    @Test
    void namesAreUniqueIgnoringCase() {
        set(query("a", "geo"));
        assertThat(set(query("b", "GEO"))).isEqualTo("name 'GEO' aliases an existing query name");
        assertThat(set(query("b", "Geo").template(TEMPLATE))).isEqualTo("name 'Geo' aliases an existing query name");
        assertThat(set(query("b", "A"))).isEqualTo("name 'A' aliases an existing query ID");
        assertThat(set(query("a", "GEO"))).isEmpty();
        assertThat(set(query("b", "").template(TEMPLATE))).isEmpty();
        assertThat(set(query("c", "").template(TEMPLATE)))
                .isEqualTo("a query template with an empty name already exists");
    }

    @Test
    void rejectsMalformedTemplates() {
        assertThat(set(query("a", "n").template(new QueryTemplateOptions("nope", "", false))))
                .isEqualTo("failed compiling template: Bad Template.Type 'nope'");
        assertThat(machine.query(new ListPreparedQueries())).isEmpty();
    }

    @Test
    void exactNameWinsOverLongestPrefix() {
        set(query("any", "").template(TEMPLATE));
        set(query("short", "geo").template(TEMPLATE));
        set(query("long", "geo-EU-").template(TEMPLATE));
        set(query("plain", "geo-eu-web"));
        assertThat(resolveId("x")).isEqualTo("any");
        assertThat(resolveId("GEO")).isEqualTo("short");
        assertThat(resolveId("geo-eu")).isEqualTo("short");
        assertThat(resolveId("geo-eu-db")).isEqualTo("long");
        assertThat(resolveId("geo-eu-WEB")).isEqualTo("plain");
        assertThat(resolveId("geo-eu-web2")).isEqualTo("long");
    }

    @Test
    void queriesAreDeletedWithTheirSession() {
        machine.register("db1");
        assertThat(set(query("a", "n").session("s"))).isEqualTo("invalid session \"s\"");
        machine.create(Machine.session("s", "db1").build());
        assertThat(set(query("a", "n").session("s"))).isEmpty();
        assertThat(set(query("b", "m"))).isEmpty();
        machine.destroy("s");
        assertThat(machine.query(new ListPreparedQueries()))
                .extracting(PreparedQuery::id)
                .containsExactly("b");
        assertThat(set(query("c", "n"))).isEmpty();
    }
}
