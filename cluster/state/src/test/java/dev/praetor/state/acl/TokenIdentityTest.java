package dev.praetor.state.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.state.command.Command;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.system.SystemStateModule;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenIdentityTest {

    @ParameterizedTest
    @CsvSource({"V4, '', ''", "V5, sso:ada, Ada"})
    void isStoredOnlyIfEveryServerCanStoreIt(ClusterVersion version, String identity, String name) {
        StateMachine machine = new StateMachine();
        long index = 0;
        for (String feature : version.names()) {
            machine.apply(
                    ++index, new Command(SystemStateModule.SYSTEM_METADATA, UsedFeatures.store(new Feature(feature))));
        }
        ACLToken token = new ACLTokenBuilder()
                .accessorId("a")
                .secretId("s")
                .identity("sso:ada")
                .identityName("Ada")
                .build();

        machine.apply(
                ++index,
                new Command(
                        AclStateModule.ACL_TOKEN_SET,
                        new ACLTokenBatchSetRequest(List.of(token), false, true, false, true)));

        assertThat(machine.snapshot().table(AclTables.TOKENS).rows().get(AclTables.key("a")))
                .extracting(ACLToken::identity, ACLToken::identityName)
                .containsExactly(identity, name);
    }
}
