package dev.praetor.state.operator;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.operator.AutopilotSetConfigRequestCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.RecordType;
import java.util.List;

/** The autopilot configuration table and command. */
public final class AutopilotStateModule {

    /** Replaces the autopilot settings. Returns a {@link Boolean} for {@code cas}, otherwise nothing. */
    public static final CommandType AUTOPILOT = CommandType.of(
            "AUTOPILOT",
            9,
            ClusterVersion.BASELINE,
            AutopilotSetConfigRequestCodec.INSTANCE,
            new ApplyAutopilot(),
            "fsm.autopilot");

    public static final StateModule MODULE = new StateModule(
            List.of(TableDescriptor.exported(AutopilotTable.AUTOPILOT, RecordType.AUTOPILOT)), List.of(AUTOPILOT));

    private AutopilotStateModule() {}
}
