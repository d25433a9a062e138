package dev.praetor.state.modules;

import dev.praetor.state.acl.AclModule;
import dev.praetor.state.config.ConfigEntryModule;
import dev.praetor.state.coordinate.CoordinateModule;
import dev.praetor.state.federation.FederationModule;
import dev.praetor.state.kv.KeyModule;
import dev.praetor.state.lifecycle.CatalogModule;
import dev.praetor.state.lifecycle.MarkModule;
import dev.praetor.state.lifecycle.SessionModule;
import dev.praetor.state.operator.AutopilotModule;
import dev.praetor.state.query.PreparedQueryModule;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.system.SystemModule;
import dev.praetor.state.txn.TxnModule;
import java.util.List;

/** Lists the modules that make up the replicated state. */
public final class StateModules {

    /** The tables and commands of this release. */
    public static final Schema SCHEMA = Schema.of(List.of(
            AclModule.MODULE,
            AutopilotModule.MODULE,
            CatalogModule.MODULE,
            ConfigEntryModule.MODULE,
            CoordinateModule.MODULE,
            FederationModule.MODULE,
            KeyModule.MODULE,
            MarkModule.MODULE,
            PreparedQueryModule.MODULE,
            SessionModule.MODULE,
            SystemModule.MODULE,
            TxnModule.MODULE));

    private StateModules() {}
}
