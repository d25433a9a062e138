package com.example;

import dev.praetor.client.CheckResult;
import dev.praetor.client.Health;
import dev.praetor.client.InstanceHealth;
import dev.praetor.client.PraetorClient;
import java.io.PrintStream;
import java.util.List;

/** Prints the health of every service. Exits with status 2 if a service has no healthy instance. */
public final class HealthReport {
    private HealthReport() {}

    public static void main(String[] args) {
        boolean allUp;
        try (PraetorClient client = PraetorClient.create()) {
            allUp = print(client, System.out);
        }
        System.exit(allUp ? 0 : 2);
    }

    /** Returns whether every service has a healthy instance. */
    static boolean print(PraetorClient client, PrintStream out) {
        out.printf(
                "%d nodes, leader %s%n",
                client.nodes().list().size(), client.status().leader());
        boolean allUp = true;
        for (String service : client.services().list().keySet()) {
            List<InstanceHealth> instances = client.services().health(service);
            long healthy = instances.stream()
                    .filter(each -> each.status() == Health.PASSING)
                    .count();
            String verdict = healthy == 0 ? "down" : healthy < instances.size() ? "degraded" : "up";
            out.printf("%s: %s (%d of %d)%n", service, verdict, healthy, instances.size());
            instances.forEach(instance -> printFailures(instance, out));
            allUp &= healthy > 0;
        }
        return allUp;
    }

    private static void printFailures(InstanceHealth each, PrintStream out) {
        for (CheckResult check : each.checks()) {
            if (check.status() != Health.PASSING) {
                out.printf(
                        "  %s on %s: %s %s%n",
                        each.instance().id(), each.node().name(), check.status(), check.output());
            }
        }
    }
}
