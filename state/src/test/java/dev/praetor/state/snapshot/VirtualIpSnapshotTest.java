package dev.praetor.state.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.mesh.EnableVirtualIpsRequest;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.mesh.VirtualIpStateModule;
import dev.praetor.state.mesh.VirtualIps;
import dev.praetor.state.snapshot.archive.Variants;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The virtual IPs in Consul's snapshots become live with the first mesh command. */
class VirtualIpSnapshotTest {

    @Test
    void keptRecordsBecomeLiveAndAreSavedUnchanged() throws IOException {
        byte[] written = Variants.stateOf(Variants.vector("full-1.21.4.snap"));
        StateMachine machine = new StateMachine();
        ConsulArchiveTest.restore(machine, 1, written);
        assertThat(VirtualIps.get(machine.snapshot(), "web")).isNull();

        machine.apply(100, new Command(VirtualIpStateModule.ENABLE_VIRTUAL_IPS, new EnableVirtualIpsRequest(100)));

        assertThat(VirtualIps.get(machine.snapshot(), "web")).isNotNull();
        Map<String, List<String>> before = ConsulArchiveTest.records(written);
        Map<String, List<String>> after = ConsulArchiveTest.records(ConsulArchiveTest.stateOf(machine.snapshot()));
        for (String type : List.of("ServiceVirtualIP", "FreeVirtualIP", "Register")) {
            assertThat(after.get(type)).as(type).containsExactlyInAnyOrderElementsOf(before.get(type));
        }
    }
}
