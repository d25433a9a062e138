package dev.praetor.state.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.mesh.EnableVirtualIpsRequest;
import dev.praetor.model.mesh.VirtualIpRange;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.state.Machine;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.mesh.VirtualIpStateModule;
import dev.praetor.state.mesh.VirtualIps;
import dev.praetor.state.settings.SettingsStateModule;
import dev.praetor.state.snapshot.archive.Variants;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    private static Command ranges() {
        Map<String, String> values =
                Map.of(VirtualIpRange.IPV4_SETTING, "\"198.18.0.0/16\"", VirtualIpRange.IPV6_SETTING, "\"fd00::/64\"");
        return new Command(
                SettingsStateModule.UPDATE_SETTINGS,
                new SettingsUpdate(new StoredSettings(values, List.of()), "", StoredSettings.NONE, ""));
    }

    private static StateSnapshot withWeb() {
        Machine source = new Machine();
        source.apply(ranges().type(), ranges().request());
        source.apply(VirtualIpStateModule.ENABLE_VIRTUAL_IPS, new EnableVirtualIpsRequest(1));
        source.register(
                "n1",
                Machine.service("web", "web")
                        .connect(new ServiceConnect(true, null, null))
                        .build());
        return source.snapshot();
    }

    private static List<String> restoredAddresses(StateMachine machine, byte[] written) throws IOException {
        ConsulArchiveTest.restore(machine, 10, written);
        machine.apply(100, new Command(VirtualIpStateModule.ENABLE_VIRTUAL_IPS, new EnableVirtualIpsRequest(100)));
        return Objects.requireNonNull(VirtualIps.get(machine.snapshot(), "web")).addresses();
    }

    @Test
    void addressesOfConfiguredRangesSurviveARestoreWithoutTheRanges() throws IOException {
        assertThat(restoredAddresses(new StateMachine(), ConsulArchiveTest.stateOf(withWeb())))
                .containsExactly("198.18.0.1", "fd00::1");
    }

    @Test
    void anAddressThatOnlyAnInstanceRecordsIsKeptIfItsRangeIsConfigured() throws IOException {
        // Consul's records lack these fields.
        byte[] written = new String(ConsulArchiveTest.stateOf(withWeb()), StandardCharsets.ISO_8859_1)
                .replace("IPv4", "Old4")
                .replace("IPv6", "Old6")
                .getBytes(StandardCharsets.ISO_8859_1);
        StateMachine configured = new StateMachine();
        configured.apply(1, ranges());

        assertThat(restoredAddresses(configured, written)).containsExactly("198.18.0.1");
        assertThat(restoredAddresses(new StateMachine(), written)).containsExactly("240.0.0.1");
    }
}
