package dev.praetor.agent.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.telemetry.ServiceCensus.Count;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.request.DeregisterRequestBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.report.ReportStateModule;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ServiceCensusTest {

    private final StateMachine machine = new StateMachine();
    private final ServiceCensus census = new ServiceCensus();
    private long index;
    private long nowNanos;

    private void apply(CommandType type, Record request) {
        machine.apply(++index, new Command(type, request));
    }

    private void register(String id, String service, String status) {
        apply(
                MessageType.REGISTER,
                node().service(new NodeServiceBuilder().id(id).service(service).build())
                        .check(new HealthCheckBuilder()
                                .checkId(id)
                                .serviceId(id)
                                .status(status)
                                .build())
                        .build());
    }

    private static RegisterRequestBuilder node() {
        return new RegisterRequestBuilder().node("n1").address("10.0.0.1");
    }

    private void report(String id, String prefix, String status) {
        ConfigReport report = new ConfigReport("n1", id, prefix, index, status, "");
        apply(ReportStateModule.REPORT_CONFIG, new ReportWrite("", report, false, new WriteRequest("")));
    }

    private List<Count> counts() {
        return census.count(machine.snapshot(), nowNanos);
    }

    @Test
    void followsHealthAndRejectionsByExactName() {
        register("a", "web", "passing");
        register("b", "web", "warning");
        register("c", "Web", "critical");
        assertThat(counts()).containsExactly(new Count("Web", 0, 0, 1, 0), new Count("web", 1, 1, 0, 0));

        report("a", "web/", "rejected");
        report("a", "shared/", "rejected");
        report("b", "web/", "restart-needed");
        assertThat(counts()).contains(new Count("web", 1, 1, 0, 1));

        apply(
                MessageType.REGISTER,
                node().check(new HealthCheckBuilder()
                                .checkId("serfHealth")
                                .status("critical")
                                .build())
                        .build());
        assertThat(counts()).contains(new Count("web", 0, 0, 2, 1));
    }

    @Test
    void keepsADepartedServiceAtZeroForAWhile() {
        register("a", "web", "passing");
        census.observe(machine.snapshot(), nowNanos);
        apply(MessageType.DEREGISTER, new DeregisterRequestBuilder().node("n1").build());
        assertThat(counts()).containsExactly(new Count("web", 0, 0, 0, 0));

        register("a", "web", "passing");
        assertThat(counts()).containsExactly(new Count("web", 1, 0, 0, 0));

        apply(MessageType.DEREGISTER, new DeregisterRequestBuilder().node("n1").build());
        assertThat(counts()).hasSize(1);
        nowNanos += ServiceCensus.DEPARTED_RETENTION.toNanos() + 1;
        assertThat(counts()).isEmpty();
    }

    @Test
    void leavesOutHealthyServicesFirst() {
        for (int number = 0; number < ServiceCensus.MAX_SERVICES; number++) {
            register("a" + number, "a" + number, "passing");
        }
        register("y", "y", "passing");
        report("y", "y/", "rejected");
        register("z", "z", "critical");

        assertThat(counts())
                .hasSize(ServiceCensus.MAX_SERVICES)
                .extracting(Count::service)
                .contains("y", "z");
        assertThat(census.omitted()).isEqualTo(2);
    }
}
