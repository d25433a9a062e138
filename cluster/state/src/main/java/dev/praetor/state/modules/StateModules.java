package dev.praetor.state.modules;

import dev.praetor.state.acl.AclStateModule;
import dev.praetor.state.backup.BackupStateModule;
import dev.praetor.state.candidate.CandidateStateModule;
import dev.praetor.state.config.ConfigEntryStateModule;
import dev.praetor.state.connect.CaStateModule;
import dev.praetor.state.coordinate.CoordinateStateModule;
import dev.praetor.state.database.DatabaseTables;
import dev.praetor.state.federation.FederationStateModule;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import dev.praetor.state.history.HistoryStateModule;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.kv.KeyStateModule;
import dev.praetor.state.lifecycle.CatalogStateModule;
import dev.praetor.state.lifecycle.MarkStateModule;
import dev.praetor.state.lifecycle.SessionStateModule;
import dev.praetor.state.mesh.VirtualIpStateModule;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.migration.ReplayStateModule;
import dev.praetor.state.operator.AutopilotStateModule;
import dev.praetor.state.peering.PeeringStateModule;
import dev.praetor.state.query.PreparedQueryStateModule;
import dev.praetor.state.receipt.Receipts;
import dev.praetor.state.report.ReportStateModule;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.settings.SettingsStateModule;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.txn.TxnStateModule;
import java.util.List;

/** Lists the modules that make up the replicated state. */
public final class StateModules {

    /** The tables and commands of this release. */
    public static final Schema SCHEMA = Schema.of(List.of(
            AclStateModule.MODULE,
            AutopilotStateModule.MODULE,
            BackupStateModule.MODULE,
            CaStateModule.MODULE,
            CandidateStateModule.MODULE,
            CatalogStateModule.MODULE,
            ConfigEntryStateModule.MODULE,
            CoordinateStateModule.MODULE,
            DatabaseTables.MODULE,
            FederationStateModule.MODULE,
            HeartbeatStateModule.MODULE,
            HistoryStateModule.MODULE,
            JoinStateModule.MODULE,
            KeyStateModule.MODULE,
            MarkStateModule.MODULE,
            MigrationStateModule.MODULE,
            PeeringStateModule.MODULE,
            PreparedQueryStateModule.MODULE,
            Receipts.MODULE,
            ReplayStateModule.MODULE,
            ReportStateModule.MODULE,
            SessionStateModule.MODULE,
            SettingsStateModule.MODULE,
            SystemStateModule.MODULE,
            TxnStateModule.MODULE,
            VirtualIpStateModule.MODULE));

    private StateModules() {}
}
