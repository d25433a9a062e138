package dev.praetor.check;

import dev.praetor.model.catalog.DatabaseReport;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The queries of a PostgreSQL check. Each returns one value, and needs no privileges. */
final class PostgresQueries {

    static final String IN_RECOVERY = "SELECT pg_is_in_recovery()";

    /**
     * The timeline comes from the name of the current WAL file. {@code pg_control_checkpoint()} still has the old one until
     * the first checkpoint after a promotion, which can take minutes.
     */
    private static final String PRIMARY = """
        SELECT concat('system ', system_identifier, \
        ', timeline ', ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint, \
        ', started ', to_char(pg_postmaster_start_time() AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS.US')) \
        FROM pg_control_system()\
        """;

    private PostgresQueries() {}

    /** Returns the query for the text of a {@link DatabaseReport}. */
    static String report(String role, @Nullable Duration maxLag) {
        return role.equals("primary")
                ? PRIMARY
                : replica(maxLag == null || maxLag.isZero() ? "NULL" : Long.toString(maxLag.toMillis()));
    }

    /**
     * Without {@code pg_read_all_stats}, the WAL receiver's row has only its process ID. The last transaction also ages while
     * the primary is idle, so its age counts only if there is WAL to replay.
     */
    private static String replica(String maxLagMillis) {
        return """
            SELECT concat('system ', system_identifier, ', ', CASE \
            WHEN receiver.pid IS NULL OR receiver.status <> 'streaming' THEN 'not streaming' \
            WHEN pg_is_wal_replay_paused() THEN 'replay is paused' \
            WHEN greatest(pg_last_wal_receive_lsn(), receiver.latest_end_lsn) > pg_last_wal_replay_lsn() \
            AND extract(epoch FROM now() - coalesce(pg_last_xact_replay_timestamp(), pg_postmaster_start_time())) * 1000 > %s \
            THEN 'lag exceeds MaxLag' ELSE '%s' END) \
            FROM pg_control_system() LEFT JOIN pg_stat_wal_receiver receiver ON true\
            """.formatted(maxLagMillis, DatabaseReport.STREAMING);
    }
}
