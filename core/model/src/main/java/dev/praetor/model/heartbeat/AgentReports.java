package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes among a server's agents since its last report. An empty report only keeps the session open.
 *
 * @param first whether this report opens the session
 */
@GoStruct("AgentReports")
public record AgentReports(
        ReportSession session, boolean first, @Nullable List<AgentReport> reports) {}
