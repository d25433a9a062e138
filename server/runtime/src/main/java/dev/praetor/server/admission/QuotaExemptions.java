package dev.praetor.server.admission;

import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.heartbeat.HeartbeatAgentsUpdate;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.peering.PeeringWrite;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.state.backup.BackupStateModule;
import dev.praetor.state.candidate.CandidateStateModule;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.connect.CaStateModule;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.kv.KeyTtlCommands;
import dev.praetor.state.lifecycle.AgentlessCommands;
import dev.praetor.state.mesh.VirtualIpStateModule;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.peering.PeeringStateModule;
import dev.praetor.state.settings.SettingsStateModule;
import dev.praetor.state.system.SystemStateModule;
import java.util.Set;

/** The commands that a full store accepts without measuring them. Every other command is subject to the quota. Pure. */
final class QuotaExemptions {

    /** Deletions, and housekeeping whose size is fixed or bounded by the number of existing objects. */
    private static final Set<CommandType> TYPES = Set.of(
            MessageType.DEREGISTER,
            MessageType.TOMBSTONE,
            MessageType.COORDINATES,
            MessageType.AUTOPILOT,
            MessageType.SYSTEM_METADATA,
            SystemStateModule.CHECKPOINT,
            MessageType.ACL_BOOTSTRAP,
            MessageType.ACL_AUTH_METHOD_DELETE,
            KeyTtlCommands.EXPIRE_KEYS,
            CandidateStateModule.UPDATE,
            AgentlessCommands.PRUNE,
            CaStateModule.CONNECT_CA,
            CaStateModule.CONNECT_CA_LEAF,
            MigrationStateModule.MIGRATION,
            BackupStateModule.REPORT_BACKUPS,
            SettingsStateModule.UPDATE_SETTINGS,
            VirtualIpStateModule.ENABLE_VIRTUAL_IPS,
            // Joining a larger server is a way out of a full store.
            JoinStateModule.JOIN_TOKEN,
            JoinStateModule.ENROLLMENT,
            JoinStateModule.CA_ROTATION,
            PeeringStateModule.TRUST_BUNDLE,
            PeeringStateModule.DELETE,
            PeeringStateModule.TERMINATE,
            PeeringStateModule.SECRETS);

    private QuotaExemptions() {}

    /** @param byLeader whether a leader task proposed the command */
    static boolean covers(Command command, boolean byLeader) {
        return switch (command.request()) {
            case KVSRequest write -> deletes(write.op());
            case ConfigEntryRequest write -> deletes(write.op());
            case SessionRequest write -> write.op().equals("destroy");
            case TxnRequest transaction ->
                transaction.ops() == null || transaction.ops().stream().allMatch(QuotaExemptions::addsNothing);
            case ReportWrite write -> write.withdraw();
            case PeeringWrite write -> write.op().equals(PeeringWrite.MARK_DELETED);
            // The leader registers gossip members and their health.
            case RegisterRequest _ -> byLeader;
            case HeartbeatAgentsUpdate update -> !update.addsRows();
            default -> TYPES.contains(command.type());
        };
    }

    private static boolean addsNothing(TxnOp operation) {
        String verb = verb(operation);
        return deletes(verb) || verb.startsWith("get") || verb.startsWith("check-");
    }

    /** The first operation type that is set applies. */
    private static String verb(TxnOp operation) {
        if (operation.kv() != null) {
            return operation.kv().verb();
        }
        if (operation.node() != null) {
            return operation.node().verb();
        }
        if (operation.service() != null) {
            return operation.service().verb();
        }
        if (operation.check() != null) {
            return operation.check().verb();
        }
        return operation.session() == null ? "" : operation.session().verb();
    }

    private static boolean deletes(String verb) {
        return verb.startsWith("delete");
    }
}
