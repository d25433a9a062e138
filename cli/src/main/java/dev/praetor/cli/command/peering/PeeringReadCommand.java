package dev.praetor.cli.command.peering;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringCodec;
import dev.praetor.model.peering.StreamStatus;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** {@code peering read}. */
final class PeeringReadCommand extends PeeringCommand {

    private static final DateTimeFormatter GO_TIME = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendLiteral(" +0000 UTC")
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Setting<String> name = requiredFlag("name", "The name of the peering.");

    PeeringReadCommand() {
        super("""
            Usage: praetor peering read [options] -name <peer name>

              Shows a peering and the activity of its stream.\
            """);
        flags.withArguments(FlagSet.Arguments.TOLERATED);
        acceptFormat();
    }

    @Override
    int execute(ConsulClient agent, Terminal terminal) throws ClientException {
        Peering peering = read(agent, name.get(), terminal);
        if (peering == null) {
            return 1;
        }
        terminal.out().println(printsJson() ? json(peering, PeeringCodec.INSTANCE, "    ") : describe(peering));
        return 0;
    }

    private static String describe(Peering peering) {
        List<String> lines =
                new ArrayList<>(List.of("Name:         " + peering.name(), "ID:           " + peering.id()));
        if (peering.deletedAt() != null) {
            lines.add("DeletedAt:    " + peering.deletedAt().truncatedTo(ChronoUnit.SECONDS));
        }
        lines.add("State:        " + peering.state());
        addList(lines, "Meta:", metaPairs(peering));
        lines.addAll(List.of(
                "",
                "Peer ID:               " + peering.peerId(),
                "Peer Server Name:      " + peering.peerServerName(),
                "Peer CA Pems:          " + orEmpty(peering.peerCaPems()).size()));
        List<String> addresses = orEmpty(peering.peerServerAddresses());
        StreamStatus status = peering.streamStatus();
        lines.addAll(List.of(
                // As in Consul, the addresses share one line, which replaces the empty one.
                addresses.isEmpty() ? "" : "Peer Server Addresses:\n    " + String.join("    ", addresses),
                "Imported Services: " + orEmpty(status.importedServices()).size(),
                "Exported Services: " + orEmpty(status.exportedServices()).size(),
                "",
                "Last Heartbeat:    " + time(status.lastHeartbeat()),
                "Last Send:         " + time(status.lastSend()),
                "Last Receive:      " + time(status.lastReceive()),
                "",
                "Create Index: " + peering.createIndex(),
                "Modify Index: " + peering.modifyIndex(),
                ""));
        return String.join("\n", lines);
    }

    private static void addList(List<String> lines, String heading, List<String> items) {
        if (!items.isEmpty()) {
            lines.add(heading);
            items.forEach(item -> lines.add("    " + item));
        }
    }

    private static String time(@Nullable Instant time) {
        return time == null ? "<nil>" : GO_TIME.format(time);
    }

    @Override
    String errorPrefix() {
        return "Error reading peering: ";
    }
}
