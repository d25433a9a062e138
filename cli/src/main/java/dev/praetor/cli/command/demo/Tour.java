package dev.praetor.cli.command.demo;

import dev.praetor.base.time.Timers;
import dev.praetor.cli.client.ClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Starts the cluster and the application, and takes the steps in order. */
record Tour(Workspace workspace, DemoPorts ports, Timers timers, Narrator narrator) {

    /** Returns whether every claim held. */
    boolean run() throws IOException, ClientException, InterruptedException {
        long start = System.nanoTime();
        narrator.heading("Starting a cluster on 127.0.0.1, with TLS and ACLs. Ctrl-C removes it.");
        DemoCluster cluster = DemoCluster.start(workspace, ports, timers, narrator);
        String link = cluster.createLoginLink();
        try (Shop shop = new Shop(workspace, cluster, timers)) {
            shop.start(narrator);
            cluster.awaitVoters();
            try (Traffic traffic = Traffic.start(shop::order)) {
                welcome(cluster, link, Duration.ofNanos(System.nanoTime() - start));
                return take(List.of(
                        new InstanceCrash(workspace, ports, cluster.api(), narrator),
                        new LeaderCrash(cluster, traffic, narrator),
                        new BadChange(workspace, cluster, shop, traffic, narrator),
                        new ManualEdit(cluster, shop, narrator)));
            }
        }
    }

    private void welcome(DemoCluster cluster, String link, Duration startup) {
        narrator.heading("\nReady in " + Narrator.format(startup) + ".");
        narrator.say("""
            Three servers and a client agent are running, with three instances of a shop.
            Customers keep sending requests. Each looks up a healthy instance, calls it and
            writes a key, without any retry.

              Web UI:  %5$s
              CLI:     export CONSUL_HTTP_ADDR=%1$s
                       export CONSUL_HTTP_TOKEN_FILE=%2$s
                       %3$s status
              Files:   %4$s (the steps run here)\
            """.formatted(
                        cluster.address(),
                        Narrator.quote(cluster.tokenFile().toString()),
                        Narrator.quote(System.getProperty("praetor.launcher", "praetor")),
                        workspace.path(""),
                        link));
    }

    private boolean take(List<Step> steps) throws IOException, ClientException, InterruptedException {
        int held = 0;
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            narrator.heading("\nStep " + (i + 1) + " of " + steps.size() + ": " + step.title());
            narrator.say(step.introduction());
            narrator.pause("Press Enter to try it.");
            Step.Verdict verdict = step.run();
            narrator.verdict(verdict);
            held += verdict.held() ? 1 : 0;
        }
        narrator.heading("\n" + held + " of " + steps.size() + " claims held.");
        narrator.say("Next, run \"praetor agent -dev\" to develop, or \"praetor init\" for a real cluster.");
        narrator.pause("The web UI's Timeline shows what just happened. Press Enter to finish.");
        return held == steps.size();
    }
}
