package dev.praetor.migration.settings;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.migration.standby.Standby;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.server.members.ServerMember;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a standby relay only to the Consul servers whose settings it has read and does not undercut. It reads them again
 * periodically, because both sides can reload their TLS settings.
 *
 * <p>A standby that relays nothing must not attract requests. So it advertises itself as a server only after the
 * comparison, or once Praetor is in charge. It cannot take that back, because Consul's agents keep a server until it
 * leaves or fails. It therefore stops when two reads in a row show a difference, but only if one of Consul's servers is
 * the leader. That proves that Consul is in charge, which this server's own phase cannot: after a restart, it relays
 * until it has replayed its log, even in a cluster that took over long ago. A <em>new</em> server learns the
 * phase only after it has advertised itself, so one that differs stays hidden until Consul's servers are retired.
 *
 * <p>Thread-safe. No lock is held during a call to Consul.
 */
public final class SettingsGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");
    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration REFRESH = Duration.ofSeconds(30);
    private static final String ALLOW = "\"allow\"";

    private final Standby standby;
    private final SettingsSources sources;
    private final Listener listener;
    private final Clock clock;
    private final Timers timers;
    private final Executor blocking;

    /** The live Consul servers, by ID. */
    @GuardedBy("this")
    private final Map<String, Known> servers = new HashMap<>();

    @GuardedBy("this")
    private Set<String> admitted = Set.of();

    @GuardedBy("this")
    private @Nullable Objection reported;

    @GuardedBy("this")
    private boolean approved;

    @GuardedBy("this")
    private boolean closed;

    /** Acts on the guard's decisions. */
    public interface Listener {
        /** Advertises this server to Consul's agents. Called at most once; must not block. */
        void approve();

        /** Publishes the setting that keeps this server from relaying, or an empty string. Must not block. */
        void objects(String setting);

        /** Leaves the datacenter and stops the process. May block. */
        void stop(String reason);
    }

    /** @param certain whether Consul's value is known */
    private record Objection(String setting, boolean certain, String text) {}

    private static final class Known {
        /** Null until the first read has finished. */
        private @Nullable Map<String, String> values;

        private long nextReadNanos;
        private boolean reading;
    }

    /** Closes the standby's relay until {@link #start} has compared the settings. */
    public SettingsGuard(
            Standby standby,
            SettingsSources sources,
            Listener listener,
            Clock clock,
            Timers timers,
            Executor blocking) {
        this.standby = standby;
        this.sources = sources;
        this.listener = listener;
        this.clock = clock;
        this.timers = timers;
        this.blocking = blocking;
        standby.relayOnlyTo(Set.of());
    }

    public void start() {
        blocking.execute(this::tick);
    }

    private void tick() {
        Map<ServerMember, Known> due = new HashMap<>();
        synchronized (this) {
            if (closed) {
                return;
            }
            timers.schedule(TICK, this::start);
            List<ServerMember> alive = alive();
            servers.keySet().retainAll(alive.stream().map(ServerMember::id).toList());
            for (ServerMember server : alive) {
                Known known = servers.computeIfAbsent(server.id(), _ -> new Known());
                boolean outdated =
                        known.values == null || (standby.relays() && clock.nanoTime() - known.nextReadNanos >= 0);
                if (outdated && !known.reading) {
                    known.reading = true;
                    due.put(server, known);
                }
            }
            decide(alive);
        }
        due.forEach((server, known) -> blocking.execute(() -> read(server, known)));
    }

    private List<ServerMember> alive() {
        return standby.consul().members().stream()
                .filter(server -> server.status() == MemberStatus.ALIVE)
                .toList();
    }

    private void read(ServerMember server, Known known) {
        Map<String, String> before;
        synchronized (this) {
            before = Objects.requireNonNullElse(known.values, Map.of());
        }
        Map<String, String> own = sources.own();
        boolean bothVerify = SettingsComparison.isOn(own, SettingNames.VERIFY_INCOMING)
                && SettingsComparison.isOn(before, SettingNames.VERIFY_INCOMING);
        Map<String, String> fresh = Map.of();
        try {
            fresh = new SettingsProbe(standby.consul(), server, sources).admission(!bothVerify);
        } finally {
            store(server, known, before, fresh);
        }
        Objection objection = objection(server.name(), fresh, own);
        if (objection != null
                && objection.certain()
                && objection.equals(objection(server.name(), before, own))
                && standby.relays()
                && consulLeads(server)
                && closeOnce()) {
            listener.stop("this standby stops, because " + objection.text()
                    + "; set Consul's value and start it again. To compare all settings, run this against a Consul"
                    + " server: praetor migrate check -config-dir=DIR");
        }
    }

    /** Keeps the last known value of a setting that could not be read, so that a busy server stays usable. */
    private synchronized void store(
            ServerMember server, Known known, Map<String, String> before, Map<String, String> fresh) {
        Map<String, String> values = new HashMap<>(before);
        values.putAll(fresh);
        known.values = values;
        known.reading = false;
        boolean settled = objection(server.name(), values, sources.own()) == null;
        known.nextReadNanos = clock.nanoTime() + (settled ? REFRESH : RETRY).toNanos();
        if (!closed) {
            decide(alive());
        }
    }

    @GuardedBy("this")
    private void decide(List<ServerMember> alive) {
        Set<String> ids = new HashSet<>();
        Objection first = null;
        for (ServerMember server : alive) {
            Known known = servers.get(server.id());
            if (known == null || known.values == null) {
                continue;
            }
            Objection objection = objection(server.name(), known.values, sources.own());
            if (objection == null) {
                ids.add(server.id());
            } else if (first == null || (objection.certain() && !first.certain())) {
                first = objection;
            }
        }
        if (!ids.equals(admitted)) {
            admitted = ids;
            standby.relayOnlyTo(ids);
        }
        if (!approved && (!standby.relays() || (!ids.isEmpty() && (first == null || !first.certain())))) {
            approved = true;
            listener.approve();
        }
        // One unreachable server is no reason for an alarm while others can be used.
        report(first != null && standby.relays() && (first.certain() || ids.isEmpty()) ? first : null);
    }

    @GuardedBy("this")
    private void report(@Nullable Objection objection) {
        if (Objects.equals(objection, reported)) {
            return;
        }
        reported = objection;
        listener.objects(objection == null ? "" : objection.setting());
        if (objection != null) {
            LOG.atError().addKeyValue("reason", objection.text()).log("not relaying requests to Consul");
        }
    }

    /** Returns why this standby must not relay to a server: it would admit more callers, or reject Consul's agents. */
    private static @Nullable Objection objection(String server, Map<String, String> consul, Map<String, String> own) {
        boolean acls = SettingsComparison.isOn(consul, SettingNames.ACL_ENABLED);
        boolean verifies = SettingsComparison.isOn(own, SettingNames.VERIFY_INCOMING);
        Objection unknown = null;
        for (String setting : List.of(
                SettingNames.ACL_ENABLED,
                SettingNames.VERIFY_INCOMING,
                SettingNames.DEFAULT_POLICY,
                SettingNames.DOWN_POLICY,
                SettingNames.AUTO_ENCRYPT)) {
            String ours = own.get(setting);
            String theirs = consul.get(setting);
            boolean matters = switch (setting) {
                case SettingNames.ACL_ENABLED -> acls;
                case SettingNames.DEFAULT_POLICY, SettingNames.DOWN_POLICY -> acls && ALLOW.equals(ours);
                case SettingNames.AUTO_ENCRYPT -> verifies;
                default -> true;
            };
            if (matters && theirs != null && !theirs.equals(ours)) {
                return new Objection(
                        setting,
                        true,
                        setting + " is " + theirs + " on the Consul server " + server + ", but " + ours + " here");
            }
            boolean mustKnow = setting.equals(SettingNames.DEFAULT_POLICY)
                    || (setting.equals(SettingNames.VERIFY_INCOMING) && !verifies);
            if (matters && theirs == null && mustKnow && unknown == null) {
                unknown = new Objection(
                        setting,
                        false,
                        setting + " is " + ours + " here, and its value on the Consul server " + server
                                + " is not known yet");
            }
        }
        return unknown;
    }

    private boolean consulLeads(ServerMember server) {
        try {
            String leader =
                    standby.consul().call(server.rpcAddress(), StatusMethods.LEADER, DCSpecificRequestCodec.ZERO);
            return alive().stream().anyMatch(each -> each.raftAddress().equals(leader));
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** Stops relaying to any server. Returns false if the guard was already closed. */
    private synchronized boolean closeOnce() {
        boolean open = !closed;
        closed = true;
        standby.relayOnlyTo(Set.of());
        return open;
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
