package dev.praetor.cli.command.mirror;

import dev.praetor.base.file.FileModes;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.time.OwnedTimers;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.command.kv.FixedReasons;
import dev.praetor.cli.command.kv.KeyFiles;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.process.Interruption;
import dev.praetor.cli.process.SignalForwarder;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** {@code kv mirror}: keeps the keys under a prefix as files, and checks and reloads each version. */
public final class KvMirrorCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<String> check = flags.string(
            "check", "", "Shell command that validates a new version, whose directory is in PRAETOR_STAGED.");
    private final Setting<String> reload = flags.string(
            "reload", "", "Shell command that runs after each switch. If it fails, the previous version returns.");
    private final Setting<Duration> timeout =
            flags.duration("timeout", Duration.ofSeconds(30), "Time limit for each run of -check or -reload.");
    private final Setting<String> serviceId = flags.string(
            "service-id", "", "Sends config reports for this service instance, which lets it be a canary.");
    private final Setting<String> node =
            flags.string("node", "", "The node of -service-id, if the instance is not registered through this agent.");
    private final Setting<String> perms = flags.string("perms", "0600", "Octal mode of the files.");
    private final Setting<Boolean> once = flags.bool("once", "Writes the stored version and exits.");
    private final ScopedRequests requests = ScopedRequests.forNamespace(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest.size() != 2) {
            return terminal.fail("Expected a prefix and a directory, got " + KeyFiles.count(rest.size(), "argument"));
        }
        String directory = rest.getLast();
        try {
            validate(rest.getFirst(), directory);
            return mirror(KeyFiles.prefix(rest.getFirst()), Path.of(directory), terminal);
        } catch (ClientException | InvalidPathException e) {
            return terminal.fail("Error! " + e.getMessage());
        } catch (IOException e) {
            return terminal.fail("Error! Cannot write to " + KeyFiles.show(directory) + ": " + FileErrors.reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private void validate(String prefix, String directory) throws ClientException {
        if (!FileModes.areSupported()) {
            throw new ClientException("kv mirror needs a POSIX system. Use \"kv export -dir\" instead");
        }
        if (prefix.isEmpty()) {
            throw new ClientException("the prefix is empty. Use / for all keys");
        }
        if (directory.isEmpty()) {
            throw new ClientException("the directory name is empty. Use . for the current directory");
        }
        if (directory.equals("-")) {
            throw new ClientException(
                    "the directory cannot be standard output. Use \"kv export\" to print the keys, or ./- for a"
                            + " directory named -");
        }
        if (!timeout.get().isPositive()) {
            throw new ClientException("-timeout must be positive, got " + GoDuration.format(timeout.get()));
        }
        if (serviceId.get().isEmpty() && !node.get().isEmpty()) {
            throw new ClientException("-node requires -service-id");
        }
    }

    private int mirror(String prefix, Path directory, Terminal terminal)
            throws ClientException, IOException, InterruptedException {
        Permissions permissions = Permissions.parse(perms.get());
        ConsulClient agent = requests.connectRereadingToken(terminal);
        if (!serviceId.get().isEmpty() && node.get().isEmpty()) {
            try {
                agent.requireOneAgent();
            } catch (ClientException e) {
                throw new ClientException(e.getMessage() + ", or name the instance's node with -node");
            }
        }
        try (Versions versions = new Versions(directory, permissions);
                OwnedTimers timers = new SleepingTimers("mirror-timers")) {
            MirrorLog log = new MirrorLog(terminal);
            Installer installer = new Installer(
                    versions,
                    new Hook("-check", check.get(), timeout.get(), terminal),
                    new Hook("-reload", reload.get(), timeout.get(), terminal),
                    log);
            var subject = new MirrorClient.Subject(prefix, node.get(), serviceId.get());
            var client = new MirrorClient(agent, requests, terminal, timers, subject);
            return runUntilStopped(new Mirror(client, installer, log), terminal);
        }
    }

    /** Runs the mirror on a virtual thread, because an interrupt also ends such a thread's blocking query. */
    private int runUntilStopped(Mirror mirror, Terminal terminal) throws InterruptedException {
        FutureTask<Boolean> work = new FutureTask<>(() -> {
            if (once.get()) {
                return mirror.once();
            }
            mirror.follow();
            return true;
        });
        CompletableFuture<String> signal = Interruption.of(terminal);
        // Without a child, this makes SIGHUP an orderly stop too.
        SignalForwarder.of(terminal, signal);
        Thread worker = Thread.ofVirtual().name("mirror").start(work);
        var _ = signal.thenRun(worker::interrupt);
        int code = once.get() ? 1 : 0;
        try {
            return work.get() ? 0 : 1;
        } catch (InterruptedException stopped) {
            worker.interrupt();
            worker.join();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof InterruptedException)) {
                code = terminal.fail("Error! The mirror failed: " + e.getCause());
            }
        }
        mirror.restore(FixedReasons.STOPPED);
        if (!once.get()) {
            mirror.withdraw();
        }
        return code;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor kv mirror [options] PREFIX DIRECTORY

              Follows the keys under a prefix, and keeps them as files in DIRECTORY/current.
              Each version is written to a directory of its own and checked. One rename
              then makes it current, and the program is reloaded.

                  $ praetor kv mirror -service-id=edge-1 \\
                      -check='/usr/lib/praetor/mirror/nginx check /etc/edge' \\
                      -reload='/usr/lib/praetor/mirror/nginx reload /etc/edge' edge/ /etc/edge

              The reload should exit with 0 only when the program has loaded the files, and
              with 199 if it is not running. Praetor includes such scripts for nginx,
              HAProxy and PgBouncer.

              The last good version stays if a command fails, the keys cannot be read or
              the prefix is empty. The token needs key:read on the prefix, and with
              -service-id also service:write.\
            """);
    }
}
