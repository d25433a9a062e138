package dev.praetor.state.heartbeat;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoAddress;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatAgentCodec;
import dev.praetor.model.heartbeat.HeartbeatAgentsUpdate;
import dev.praetor.model.heartbeat.HeartbeatAgentsUpdateCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.TableReader;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table and command for client agents without gossip. */
public final class HeartbeatStateModule {

    /** By node name, ignoring case. No query blocks on it. */
    public static final Table<HeartbeatAgent> AGENTS = new Table<>(
            43,
            "heartbeat-agents",
            ClusterVersion.V4,
            RowCodec.of(HeartbeatAgentCodec.INSTANCE),
            agent -> key(agent.name()),
            HeartbeatAgent::modifyIndex);

    /** Writes or deletes each row, unless it has changed since the leader read it or has no IP address. Returns {@code true}. */
    public static final CommandType UPDATE = CommandType.of(
            "UPDATE_HEARTBEAT_AGENTS",
            108,
            ClusterVersion.V4,
            HeartbeatAgentsUpdateCodec.INSTANCE,
            HeartbeatStateModule::update,
            "fsm.heartbeat_agents");

    /** Like a gossip pool, the table describes the cluster's machines, so a restore keeps it. */
    public static final StateModule MODULE =
            new StateModule(List.of(TableDescriptor.preserved(AGENTS)), List.of(UPDATE));

    private HeartbeatStateModule() {}

    public static @Nullable HeartbeatAgent find(TableReader<HeartbeatAgent> table, String name) {
        return table.rows().get(key(name));
    }

    /** Returns whether a node's agent is one without gossip. */
    public static boolean contains(StateReader state, String name) {
        TableReader<HeartbeatAgent> table = state.table(AGENTS);
        return table.rows().size() > 0 && find(table, name) != null;
    }

    public static List<HeartbeatAgent> list(TableReader<HeartbeatAgent> table) {
        return table.rows().prefix(new byte[0]).toList();
    }

    /** Returns the rows whose names sort after a name. */
    public static Stream<HeartbeatAgent> after(TableReader<HeartbeatAgent> table, String name) {
        byte[] key = key(name);
        // The next possible key.
        Cursor<HeartbeatAgent> rows = table.rows().from(Arrays.copyOf(key, key.length + 1));
        return Stream.iterate(rows.next(), found -> found, _ -> rows.next()).map(_ -> rows.value());
    }

    private static byte[] key(String name) {
        return new KeyBuilder().name(name).build();
    }

    private static Object update(HeartbeatAgentsUpdate update, Transaction transaction) {
        for (HeartbeatAgent agent : orEmpty(update.agents())) {
            if (HeartbeatAgent.indexOf(find(transaction.table(AGENTS), agent.name())) != agent.modifyIndex()
                    || GoAddress.parse(agent.details().address()) == null) {
                continue;
            }
            if (agent.status() == HeartbeatAgent.NONE) {
                transaction.remove(AGENTS, key(agent.name()));
            } else {
                transaction.put(
                        AGENTS,
                        new HeartbeatAgent(agent.details(), agent.status(), agent.sinceMillis(), transaction.index()));
            }
        }
        return true;
    }
}
