package dev.praetor.migration.settings;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.consensus.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.migration.standby.ConsulServers;
import dev.praetor.migration.standby.Replies;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.settings.SettingsReport;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ServerContext;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compares every standby with every Consul server before a takeover. Thread-safe; blocks. */
public record SettingsPreflight(ServerContext context, ConsulServers consul, SettingsSources sources) {
    private static final Duration POLL = Duration.ofMillis(100);

    /** How often a standby is polled while it applies a copy. */
    private static final int MAX_POLLS = 300;

    /**
     * Returns the result. Throws if a standby does not report its settings.
     *
     * @param confirmed whether the operator has compared the settings that cannot be read
     */
    public Finding check(List<ServerMember> consulServers, String token, boolean confirmed) throws IOException {
        Map<String, Map<String, String>> standbys = standbys(token);
        Map<String, Map<String, String>> theirs = new HashMap<>();
        for (ServerMember server : consulServers) {
            Map<String, String> values = new HashMap<>(sources.reportedBy(server, token));
            // A report may show a reloaded file whose change needs a restart, so observed behavior wins.
            values.putAll(new SettingsProbe(consul, server, sources).all(token));
            theirs.put(server.name(), values);
        }
        return SettingsComparison.of(theirs, standbys, confirmed);
    }

    /**
     * Throws unless every other standby can use the Vault CA that was just copied, since any of them may become the leader.
     *
     * @param index the {@link SettingsReport#vaultIndex} of this server
     */
    public void requireVaultFiles(long index, String token) throws IOException {
        for (ServerMember standby : aliveStandbys()) {
            if (!isSelf(standby) && reportOnceCopied(standby, index, token).vaultUnusable()) {
                throw new IOException(
                        "the standby " + standby.name() + " cannot use the files of the Vault CA; copy them"
                                + " there. For details, run this on it: praetor migrate check -config-dir=DIR");
            }
        }
    }

    private SettingsReport reportOnceCopied(ServerMember standby, long index, String token) throws IOException {
        for (int poll = 0; poll < MAX_POLLS; poll++) {
            SettingsReport report = report(standby, token);
            if (report.vaultIndex() == index) {
                return report;
            }
            PendingReply<Boolean> pause = new PendingReply<>();
            context.timers().schedule(POLL, () -> pause.succeed(true));
            Replies.await(pause);
        }
        throw new IOException("the standby " + standby.name() + " has not applied the copy of Consul's state, so its"
                + " Vault files cannot be checked; check its log, and try again");
    }

    private Map<String, Map<String, String>> standbys(String token) throws IOException {
        Map<String, Map<String, String>> values = new HashMap<>();
        for (ServerMember standby : aliveStandbys()) {
            values.put(standby.name(), isSelf(standby) ? sources.own() : values(standby, token));
        }
        return values;
    }

    private boolean isSelf(ServerMember standby) {
        return standby.id().equals(context.settings().nodeId());
    }

    private List<ServerMember> aliveStandbys() throws IOException {
        List<ServerMember> alive = context.pools().lan().members().stream()
                .filter(member -> PraetorTag.isSet(member) && member.status() == MemberStatus.ALIVE)
                .map(ServerMember::of)
                .filter(Objects::nonNull)
                .toList();
        for (Member peer : context.consensus().members()) {
            if (alive.stream().noneMatch(standby -> standby.id().equals(peer.id()))) {
                throw new IOException("the standby " + context.nodeNames().apply(peer.id())
                        + " is not running, so its settings cannot be compared; start it, or remove it with: praetor"
                        + " force-leave NAME");
            }
        }
        return alive;
    }

    private Map<String, String> values(ServerMember standby, String token) throws IOException {
        Map<String, String> values = report(standby, token).effectiveValues();
        if (values.isEmpty()) {
            throw new IOException("the standby " + standby.name() + " is still starting; try again");
        }
        return values;
    }

    private SettingsReport report(ServerMember standby, String token) throws IOException {
        var request = new DCSpecificRequest(
                context.datacenter(),
                null,
                QuerySourceCodec.ZERO,
                "",
                new QueryOptionsBuilder().token(token).build());
        try {
            return consul.call(standby.rpcAddress(), RecoveryMethods.SETTINGS, request);
        } catch (IOException failure) {
            throw new IOException(
                    "cannot read the settings of the standby " + standby.name() + ": " + failure.getMessage()
                            + (ErrorCode.of(failure) == ErrorCode.UNKNOWN_METHOD
                                    ? "; run the same release on every standby"
                                    : "; check its log, and try again"),
                    failure);
        }
    }
}
