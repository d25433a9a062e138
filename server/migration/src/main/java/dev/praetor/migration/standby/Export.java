package dev.praetor.migration.standby;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.migration.plan.Effects;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.migration.ConsulRelease;
import dev.praetor.server.members.ServerMember;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.snapshot.TargetRelease;
import dev.praetor.state.snapshot.archive.ArchiveWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A point-in-time state in the format of Consul's {@code state.bin}.
 *
 * @param size the length of the stream in bytes
 */
public record Export(StateSnapshot state, TargetRelease target, long size, String losses) implements Effects.State {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");

    private static final int MAX_NAMES = 5;

    /**
     * Serializes a state once, to measure it. It is written for the oldest release among Consul's servers. Gossip has
     * the current release of every server that can be reached, so an upgrade since the takeover counts. A failed server
     * counts too, because it will get the state from Consul's leader when it returns.
     */
    static Export of(StateSnapshot state, List<Member> lanPool) throws IOException {
        TargetRelease target = new TargetRelease(lanPool.stream()
                .filter(member -> member.status() != MemberStatus.LEFT && !PraetorTag.isSet(member))
                .map(ServerMember::of)
                .filter(Objects::nonNull)
                .flatMap(server -> ConsulRelease.parse(server.build()).stream())
                .min(Comparator.naturalOrder())
                .orElse(ConsulRelease.OLDEST_SERVER));
        String lacking = target.losses(state);
        String losses = lacking.isEmpty() ? "" : "Consul " + target.release() + " does not support " + lacking;
        if (!losses.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("reason", losses)
                    .log("Consul's servers get an incomplete state, and cannot take charge again; retire them");
        }
        return new Export(
                state, target, ArchiveWriter.size(out -> StateStreamWriter.write(state, target, out)), losses);
    }

    @Override
    public String agentsWithoutGossip() {
        List<String> names = HeartbeatStateModule.list(state.table(HeartbeatStateModule.AGENTS)).stream()
                .filter(agent -> agent.status() != HeartbeatAgent.LEFT)
                .map(HeartbeatAgent::name)
                .toList();
        int shown = Math.min(names.size(), MAX_NAMES);
        return String.join(", ", names.subList(0, shown))
                + (shown < names.size() ? " and " + (names.size() - shown) + " more" : "");
    }

    @Override
    public long index() {
        return StateStreamWriter.index(state);
    }

    /** Serializes the state as it is read. The caller must close the stream, which ends early after an error. */
    @Override
    public InputStream open() throws IOException {
        Pipe pipe = Pipe.open();
        Thread.ofVirtual().name("migration-export").start(() -> {
            try (OutputStream out = new BufferedOutputStream(Channels.newOutputStream(pipe.sink()), 1 << 16)) {
                StateStreamWriter.write(state, target, out);
            } catch (IOException closed) {
                LOG.atDebug().addKeyValue("error", closed.getMessage()).log("state export ended early");
            }
        });
        return Channels.newInputStream(pipe.source());
    }
}
