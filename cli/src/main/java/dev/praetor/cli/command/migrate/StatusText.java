package dev.praetor.cli.command.migrate;

import dev.praetor.base.Lists;
import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.format.Table;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.migration.MigrationStatusCodec;
import dev.praetor.model.migration.TakeoverCheck;
import dev.praetor.model.wire.JsonWriter;

/** Formats the status of a migration. */
final class StatusText {
    private StatusText() {}

    static String json(MigrationStatus status) {
        return IndentedJson.text(JsonTree.parse(JsonWriter.encode(status, MigrationStatusCodec.INSTANCE)), "    ");
    }

    static String pretty(MigrationStatus status) {
        Table summary = new Table().row("Phase:", status.phase() + meaning(status.phase()));
        if (!status.step().isEmpty()) {
            summary.row("Step:", step(status.step()));
        }
        if (!method(status).isEmpty()) {
            summary.row("Method:", method(status));
        }
        if (status.pauseMs() > 0) {
            summary.row("Last pause:", pause(status));
        }
        if (status.check() != null) {
            summary.row("Check:", status.check().describe());
            if (status.check().failed()) {
                summary.row("Fix:", TakeoverCheck.ADVICE);
            }
        }
        if (!status.error().isEmpty()) {
            summary.row("Last error:", status.error());
        }
        Lists.orEmpty(status.warnings()).forEach(warning -> summary.row("Warning:", warning));
        Table servers = new Table().row("Consul server", "Following");
        status.consulServers().forEach(server -> servers.row(server.name(), Boolean.toString(server.following())));
        return (summary + (status.consulServers().isEmpty() ? "" : "\n" + servers)).stripTrailing();
    }

    static String pause(MigrationStatus status) {
        return status.pauseMs() + " ms";
    }

    /** Describes how the takeover moves the state, or returns an empty string if that is unknown. */
    static String method(MigrationStatus status) {
        return switch (status.method()) {
            case MigrationStatus.LOG -> "log replay, because " + status.methodReason();
            case MigrationStatus.COPY -> "full copy during the pause, because " + status.methodReason();
            default -> "";
        };
    }

    static String step(String step) {
        return switch (step) {
            case "check" -> "Checking Consul's servers";
            case "follow" -> "Waiting for Consul's log";
            case "rehearse" -> "Rehearsing the copy";
            case "prove" -> "Comparing the replayed state with Consul's";
            case "catch-up" -> "Catching up with Consul's log";
            case "hold" -> "Pausing writes";
            case "fence" -> "Fencing Consul's servers";
            case "cut" -> "Finding Consul's last write";
            case "copy" -> "Copying the state";
            case "tail" -> "Replaying Consul's last writes";
            case "seal" -> "Sealing Consul's logs";
            case "activate" -> "Resuming writes";
            case "verify" -> "Writes have resumed; checking the result against Consul's final state";
            case "unseal" -> "Restoring Consul's voters";
            case "elect" -> "Waiting for Consul to elect a leader";
            case "stop" -> "Stopping writes";
            case "resolve" -> "Putting the chosen side in charge";
            default -> "Waiting for the leader";
        };
    }

    private static String meaning(String phase) {
        return switch (phase) {
            case "none" -> " (no migration is configured)";
            case "standby" -> " (Consul is in charge)";
            case "sealing" -> " (moving to Praetor; writes are paused)";
            case "active" -> " (Praetor is in charge)";
            case "unsealing" -> " (moving to Consul; writes are paused)";
            case "conflict" -> " (Praetor has stopped accepting writes)";
            default -> "";
        };
    }
}
