package dev.praetor.server.endpoint.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodBatchDeleteRequest;
import dev.praetor.model.acl.ACLAuthMethodBatchSetRequest;
import dev.praetor.model.acl.ACLAuthMethodBuilder;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleBatchSetRequest;
import dev.praetor.model.acl.ACLBindingRuleBuilder;
import dev.praetor.server.TestServer;
import dev.praetor.server.auth.method.Identity;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.modules.MessageType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginsTest {

    private final TestServer server = new TestServer();
    private final Proposals proposals = new Proposals(server.node.consensus());

    @AfterEach
    void close() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"false, web", "true, Permission denied: the auth method was replaced during the login"})
    @SuppressWarnings("NullAway") // Creating a local token uses none of the missing dependencies.
    void aLoginSurvivesAnUpdateOfItsMethodButNotADeletion(boolean deleted, String expected) {
        AclTools tools = new AclTools(
                proposals, server.clock, null, null, TestServer.NODE, PrimarySettings.forPrimary("dc1"), null);
        Logins logins = new Logins(tools, new Validators(null, Runnable::run), new TokenWriter(tools), "dc1");
        writeMethod();
        List<Outcome<String>> outcomes = new ArrayList<>();

        logins.createToken(logins.requireMethod("m"), "", () -> {
                    if (deleted) {
                        proposals.propose(
                                MessageType.ACL_AUTH_METHOD_DELETE,
                                new ACLAuthMethodBatchDeleteRequest(List.of("m")),
                                "");
                    }
                    writeMethod();
                    return new Identity("ada", "", Map.of(), Map.of());
                })
                .map(token -> token.value().serviceIdentities().getFirst().serviceName())
                .otherwise(cause -> Reply.of(cause.getMessage()))
                .whenDone(outcomes::add);

        assertThat(outcomes).containsExactly(new Outcome.Success<>(expected));
    }

    private void writeMethod() {
        ACLAuthMethod method = new ACLAuthMethodBuilder().name("m").type("jwt").build();
        ACLBindingRule rule = new ACLBindingRuleBuilder()
                .id(TestServer.ID)
                .authMethod("m")
                .bindType("service")
                .bindName("web")
                .build();
        proposals.propose(MessageType.ACL_AUTH_METHOD_SET, new ACLAuthMethodBatchSetRequest(List.of(method)), "");
        proposals.propose(MessageType.ACL_BINDING_RULE_SET, new ACLBindingRuleBatchSetRequest(List.of(rule)), "");
    }
}
