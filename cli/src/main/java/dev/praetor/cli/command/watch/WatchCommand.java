package dev.praetor.cli.command.watch;

import dev.praetor.agent.watch.WatchException;
import dev.praetor.agent.watch.WatchLoop;
import dev.praetor.agent.watch.WatchPlan;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.ScopeFlags;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.process.Interruption;
import dev.praetor.cli.process.SignalForwarder;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** {@code watch}: prints the current result of a query, or runs a handler with it immediately and after each change. */
public final class WatchCommand implements Command {

    private final FlagSet commandFlags = ReportFormat.alwaysJson(
            new FlagSet().withArguments(FlagSet.Arguments.TOLERATED).withChildAt(0));
    private final WatchFlags watchFlags = new WatchFlags(commandFlags);
    private final Setting<Boolean> shell = commandFlags.bool(
            "shell", true, "Runs the handler through the shell named by SHELL, or /bin/sh if it is not set.");
    private final ClientFlags client = new ClientFlags();
    private final ScopeFlags scope = new ScopeFlags(false);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> child =
                CommandSetup.parse(arguments, commandFlags.and(client.flags()).and(scope.serverFlags()), terminal);
        if (watchFlags.type().isEmpty()) {
            return failWithHelp(terminal, "Watch type must be specified");
        }
        WatchPlan plan;
        ConsulClient agent;
        try {
            plan = watchFlags.plan();
            agent = client.connect(terminal);
        } catch (WatchException | ClientException e) {
            return terminal.fail(e.getMessage());
        }
        try {
            agent.get(scope.datacenter(new Target("/v1/status/leader"))).requireSuccess();
        } catch (ClientException e) {
            return terminal.fail("Error querying Consul agent: " + e.getMessage());
        }
        CompletableFuture<String> interruption = Interruption.of(terminal);
        SignalForwarder signals = SignalForwarder.of(terminal, interruption);
        WatchSubscriber subscriber = child.isEmpty()
                ? new PrintedResult(terminal)
                : new ScriptSubscriber(terminal, child, shell.get(), signals);
        WatchLoop loop = new WatchLoop(
                plan,
                new ClientSource(agent, scope, terminal, new AtomicBoolean()),
                new LoggedWatch(watchFlags.type(), subscriber, terminal));
        CompletableFuture<Integer> interrupted = interruption.thenApply(signal -> {
            signals.forward(signal);
            return 0;
        });
        return follow(loop, subscriber, interrupted);
    }

    private static int follow(WatchLoop loop, WatchSubscriber subscriber, CompletableFuture<Integer> interrupted) {
        CompletableFuture<Integer> watching = new CompletableFuture<>();
        Thread.ofVirtual().name("watch").start(() -> {
            try {
                loop.run();
                watching.complete(subscriber.exitCode());
            } catch (InterruptedException | RuntimeException stopped) {
                watching.completeExceptionally(stopped);
            }
        });
        return interrupted.applyToEither(watching, code -> code).join();
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor watch [options] [child...]

              Watches a key, a key prefix, the list of services or nodes, the instances of a
              service, health checks or user events.

              Without a handler, prints the current result as JSON and exits. With a
              handler, runs it immediately and again after each change, until it fails or
              the watch is interrupted. The handler receives the result as JSON on standard
              input and the index in CONSUL_INDEX. Signals are forwarded to it.

                  $ praetor watch -type=service -service=web
                  $ praetor watch -type=keyprefix -prefix=app/ ./write-configuration\
            """, client.flags().and(scope.serverFlags()), commandFlags);
    }
}
