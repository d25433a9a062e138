package dev.praetor.migration.settings;

import dev.praetor.consensus.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.migration.standby.ConsulServers;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ServerContext;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compares every standby with every Consul server before a takeover. Thread-safe; blocks. */
public record SettingsPreflight(ServerContext context, ConsulServers consul, SettingsSources sources) {

    /** Returns the result. Throws if a standby does not report its settings. */
    public Finding check(List<ServerMember> consulServers, String token) throws IOException {
        Map<String, Map<String, String>> standbys = standbys(token);
        Map<String, Map<String, String>> theirs = new HashMap<>();
        for (ServerMember server : consulServers) {
            Map<String, String> values = new HashMap<>(sources.reportedBy(server, token));
            // A report may show a reloaded file whose change needs a restart, so observed behavior wins.
            values.putAll(new SettingsProbe(consul, server, sources).all(token));
            theirs.put(server.name(), values);
        }
        return SettingsComparison.of(theirs, standbys);
    }

    private Map<String, Map<String, String>> standbys(String token) throws IOException {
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
        Map<String, Map<String, String>> values = new HashMap<>();
        for (ServerMember standby : alive) {
            boolean self = standby.id().equals(context.settings().nodeId());
            values.put(standby.name(), self ? sources.own() : report(standby, token));
        }
        return values;
    }

    private Map<String, String> report(ServerMember standby, String token) throws IOException {
        var request = new DCSpecificRequest(
                context.datacenter(),
                null,
                QuerySourceCodec.ZERO,
                "",
                new QueryOptionsBuilder().token(token).build());
        Map<String, String> values;
        try {
            values = consul.call(standby.rpcAddress(), RecoveryMethods.SETTINGS, request)
                    .effectiveValues();
        } catch (IOException failure) {
            throw new IOException(
                    "cannot read the settings of the standby " + standby.name() + ": " + failure.getMessage()
                            + (ErrorCode.of(failure) == ErrorCode.UNKNOWN_METHOD
                                    ? "; run the same release on every standby"
                                    : "; check its log, and try again"),
                    failure);
        }
        if (values.isEmpty()) {
            throw new IOException("the standby " + standby.name() + " is still starting; try again");
        }
        return values;
    }
}
