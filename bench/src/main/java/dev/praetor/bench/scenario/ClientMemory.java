package dev.praetor.bench.scenario;

import dev.praetor.bench.load.CheckedServices;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.ClientAgent;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures the memory of a typical client agent: fifty services, each with an HTTP check every 10 s. */
public final class ClientMemory {

    private static final int SERVICES = 50;
    private static final long SETTLE_SECONDS = 30;

    private ClientMemory() {}

    /** Starts a server and a client agent from the executable and measures the client agent. */
    public static List<Measurement> measure(String executable) throws IOException, InterruptedException {
        try (AgentProcess server = AgentProcess.start(executable, false);
                ClientAgent agent = ClientAgent.start(executable, server.address());
                CheckedServices checked = new CheckedServices()) {
            try (SimpleClient client = new SimpleClient(agent.address())) {
                for (int service = 0; service < SERVICES; service++) {
                    client.mustCall(Checks.registration(service, checked.url(service)));
                }
            }
            TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
            double megabytes = agent.process().residentBytes() / 1e6;
            return List.of(
                    new Measurement("client-memory: resident, " + SERVICES + " checked services", "MB", megabytes, 1));
        }
    }
}
