package dev.praetor.cli.command.tls;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.CaRotationOptions;
import dev.praetor.model.join.ClusterCaStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** {@code tls ca rotate}: starts a rotation of the cluster CA and waits for it. The cluster does the work. */
public final class TlsCaRotateCommand implements Command {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final FlagSet flags = new FlagSet();
    private final Setting<String> certificate = flags.string(
            "new-cert",
            "",
            "A PEM file with your own CA certificate, followed by any of its issuers. By default, a CA is generated.");
    private final Setting<String> key = flags.string("new-key", "", "A PEM file with the private key of -new-cert.");
    private final Setting<Boolean> crossSign = flags.bool(
            "cross-sign", true, "Signs the new CA with the old one, so that clients with the old ca.pem keep working.");
    private final Setting<Boolean> removeAbsent = flags.bool(
            "remove-absent",
            "Removes the nodes that are not running instead of waiting for them. They must join again.");
    private final Setting<Duration> timeout =
            flags.duration("timeout", Duration.ofMinutes(10), "How long to wait. The rotation continues afterwards.");
    private final ClientFlags client = new ClientFlags();
    private final Set<String> printed = new HashSet<>();

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = CommandSetup.parse(arguments, flags.and(client.flags()), terminal);
        if (!rest.isEmpty()) {
            return failWithHelp(terminal, "This command takes no arguments.");
        }
        if (certificate.isGiven() != key.isGiven()) {
            return terminal.fail("Specify both -new-cert and -new-key, or neither.");
        }
        try {
            return rotate(new CaRotationOptions(read(certificate), read(key), crossSign.get()), terminal);
        } catch (ClientException | IOException e) {
            return terminal.fail("Error rotating the cluster CA: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private static String read(Setting<String> file) throws IOException {
        if (!file.isGiven()) {
            return "";
        }
        String text = DataArgument.textOfFile(file.get());
        if (text.isBlank()) {
            throw new IOException(file.get() + " is empty");
        }
        return text;
    }

    private int rotate(CaRotationOptions options, Terminal terminal) throws ClientException, InterruptedException {
        ClusterCaClient cluster = new ClusterCaClient(client.connect(terminal));
        // This also fails before anything has changed if the token cannot follow the rotation.
        boolean resumes = !cluster.status().isDone();
        ClusterCaStatus status = cluster.rotate(options);
        if (status.isDone()) {
            terminal.out().println("The cluster already uses this CA.");
            return 0;
        }
        terminal.out().println(resumes ? "Resuming the rotation in progress." : "Started the rotation.");
        if (removeAbsent.get()) {
            for (String node : status.absent()) {
                cluster.remove(node);
                terminal.out().println("Removed node " + node + ".");
            }
            status = poll(cluster, status, terminal);
        }
        status = await(cluster, status, terminal);
        if (!status.isDone()) {
            return terminal.fail("Timed out waiting for " + status.waitingFor()
                    + ". The rotation continues in the background; follow it with: praetor doctor");
        }
        terminal.out()
                .println("Earlier join tokens are deleted. Get the new ca.pem for your clients with: praetor tls ca"
                        + " export");
        terminal.out().println("Rotated the cluster CA.");
        return 0;
    }

    /** Prints the progress until the rotation is done or the timeout has passed, and returns the last status. */
    private ClusterCaStatus await(ClusterCaClient cluster, ClusterCaStatus first, Terminal terminal)
            throws ClientException, InterruptedException {
        long start = System.nanoTime();
        ClusterCaStatus status = first;
        while (!status.isDone() && System.nanoTime() - start < timeout.get().toNanos()) {
            progress(status).filter(printed::add).forEach(terminal.out()::println);
            terminal.out().flush();
            Thread.sleep(POLL_INTERVAL);
            status = poll(cluster, status, terminal);
        }
        return status;
    }

    private static Stream<String> progress(ClusterCaStatus status) {
        String phase = switch (status.phase()) {
            case CaRotation.TRUST -> "1/3 Distributing the new CA";
            case CaRotation.REISSUE -> "2/3 Replacing the agents' certificates";
            default -> "3/3 Retiring the old CA";
        };
        return Stream.concat(
                Stream.of(phase),
                status.absent().stream()
                        .map(node -> "Waiting for " + node
                                + ", which is not running. Start it, or run this command with -remove-absent."));
    }

    /** Returns the last status during an election or a restart of the agent. */
    private ClusterCaStatus poll(ClusterCaClient cluster, ClusterCaStatus last, Terminal terminal)
            throws ClientException {
        try {
            return cluster.status();
        } catch (ClientException e) {
            if (e.code().isDenial()) {
                throw e;
            }
            String message = "Cannot read the progress; retrying: " + e.getMessage();
            if (printed.add(message)) {
                terminal.error().println(message);
            }
            return last;
        }
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor tls ca rotate [options]

              Replaces the CA of a cluster that "praetor init" created, without downtime,
              and waits until no agent trusts the old CA. If a rotation is in progress, it
              waits for that one. Requires acl:write and operator:read.\
            """, client.flags(), flags);
    }
}
