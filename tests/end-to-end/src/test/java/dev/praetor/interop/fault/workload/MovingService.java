package dev.praetor.interop.fault.workload;

import static dev.praetor.interop.fault.workload.Senders.ok;

import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.interop.fault.workload.Senders.Entrance;
import java.util.concurrent.Callable;

/**
 * A service whose only instance gets a new address in each round. A round ends when an observer shows that address, so an
 * observer that merely keeps its last result makes no progress. Nothing connects to the addresses.
 */
final class MovingService {
    private MovingService() {}

    /** @param writer the agent that registers the instance */
    static void follow(Senders senders, ServerProcess writer, String service, Callable<String> observer) {
        senders.start(Entrance.of(writer), service, (http, round) -> {
            String address = "10.%d.%d.9".formatted(100 + round / 256 % 100, round % 256);
            ok(http.put("/v1/catalog/register", """
                {"Node": "%1$s", "Address": "192.0.2.1",
                 "Service": {"Service": "%1$s", "Address": "%2$s", "Port": 80, "Connect": {"Native": true}}}
                """.formatted(service, address)));
            Senders.awaitText(address, observer);
        });
    }
}
