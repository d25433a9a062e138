package dev.praetor.state.lifecycle;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.session.SessionRequestCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.session.SessionTables;
import java.util.List;

/** The session tables and commands. */
public final class SessionStateModule {

    /** Creates or destroys a session. Returns the ID as a {@link String} for {@code create}, otherwise nothing. */
    public static final CommandType SESSION = CommandType.of(
            "SESSION",
            3,
            ClusterVersion.BASELINE,
            SessionRequestCodec.INSTANCE,
            new ApplySessionCommand(),
            "fsm.session",
            SessionRequest::op);

    public static final StateModule MODULE = new StateModule(
            List.of(
                    TableDescriptor.exported(SessionTables.SESSIONS, new SessionRecords())
                            .withIndexRow(),
                    TableDescriptor.internal(SessionTables.SESSION_CHECKS)),
            List.of(SESSION));

    private SessionStateModule() {}
}
