package dev.praetor.interop.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.acl.PermissionRow.Grant;
import dev.praetor.interop.agent.RealConsul;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * Tests every kind of DNS query with every access level, as listed in {@code question-rights.txt}, first with the DNS
 * token and then with the anonymous token. If {@code CONSUL_BINARY} is set, Consul is tested against the same table.
 */
@Tag("slow")
class DnsPermissionsTest {

    private static final String ANSWERED = "answered";

    @TempDir
    private Path directory;

    private AclAgent agent;
    private SimpleResolver resolver;

    @AfterEach
    void close() {
        if (agent != null) {
            agent.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> enforcesEachAccessLevel() throws IOException {
        return rows(null);
    }

    @Tag("consul")
    @TestFactory
    Stream<DynamicTest> accessLevelsMatchConsul() throws IOException {
        return rows(RealConsul.require());
    }

    private Stream<DynamicTest> rows(@Nullable RealConsul consul) throws IOException {
        int port = Ports.free(1).getFirst();
        agent = AclAgent.start(directory, consul, List.of("-dns-port", Integer.toString(port)));
        agent.put(
                "/v1/catalog/register",
                "{\"Node\": \"n1\", \"Address\": \"10.0.0.1\","
                        + " \"Service\": {\"Service\": \"web\", \"Port\": 80, \"Connect\": {\"Native\": true}}}");
        agent.query("find", "");
        resolver = new SimpleResolver("127.0.0.1");
        resolver.setPort(port);
        return PermissionRow.of("question-rights.txt").stream().map(row -> row.test(consul, this::check));
    }

    private void check(PermissionRow row) throws IOException {
        agent.setToken("dns", AclAgent.MANAGEMENT);
        String fullResult = query(row);
        if (row.isOpen()) {
            agent.setToken("dns", "");
            agent.grantAnonymous("");
            assertThat(query(row)).isEqualTo(fullResult).isEqualTo(ANSWERED);
            return;
        }
        assertThat(fullResult).isNotEqualTo(row.deniedOutcome());
        for (Grant grant : row.grants()) {
            String expected = grant.allows() ? fullResult : row.deniedOutcome();
            String rules = grant.rules() + " " + row.extraRules();
            agent.setToken("dns", agent.token(rules).secret());
            assertThat(query(row)).as("token for DNS: %s", rules).isEqualTo(expected);
            agent.setToken("dns", "");
            agent.grantAnonymous(rules);
            assertThat(query(row)).as("anonymous token: %s", rules).isEqualTo(expected);
        }
    }

    /** Returns {@link #ANSWERED} if the response has records, and otherwise its response code. */
    private String query(PermissionRow row) throws IOException {
        String[] question = row.request().split(" ", 2);
        Message answer = resolver.send(Message.newQuery(
                Record.newRecord(Name.fromString(question[0] + "."), Type.value(question[1]), DClass.IN)));
        return answer.getSection(Section.ANSWER).isEmpty() ? Rcode.string(answer.getRcode()) : ANSWERED;
    }
}
