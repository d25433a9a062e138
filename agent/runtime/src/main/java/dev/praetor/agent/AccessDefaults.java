package dev.praetor.agent;

import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.cluster.IntentionTag;
import dev.praetor.agent.cluster.ServerArrivals;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.intention.IntentionDefault;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.auth.remote.AclCalls;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.ServerMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The defaults of the access decisions that this agent makes itself. A client agent takes each setting that it omits from
 * its servers, because the built-in value, which allows everything, would open a closed cluster. Thread-safe.
 *
 * <p>The servers' gossip tags tell whether they have ACLs, and their {@code default_intention_policy}. Their
 * {@code acl.default_policy} guards private keys, so it is read over RPC, which Consul supports too. Until a server has
 * reported it, it is deny. The values are stored, so they also apply after a restart during an outage. An agent that has
 * never seen a server uses the built-in values, or nobody could make it join.
 */
public final class AccessDefaults {
    private static final Logger LOG = LoggerFactory.getLogger("agent.acl");
    private static final String FILE = "server-defaults";
    private static final Duration REFRESH = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /**
     * The policies are {@code allow}, {@code deny} or empty.
     *
     * @param decided whether {@code acls} is more than the built-in value
     */
    private record Servers(boolean decided, boolean acls, String aclPolicy, String intentionPolicy) {
        static final Servers UNKNOWN = new Servers(false, false, "", "");
    }

    private final RuntimeConfig config;
    private final @Nullable Path file;
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private volatile Servers servers;
    private volatile @Nullable AclCalls calls;

    public AccessDefaults(RuntimeConfig config) {
        this.config = config;
        Path directory = config.node().dataDirectory();
        file = config.node().server() || directory == null ? null : directory.resolve(FILE);
        servers = file == null || !Files.exists(file) ? Servers.UNKNOWN : load(file);
    }

    public boolean aclsEnabled() {
        return config.settings().has(AclKeys.ENABLED) ? config.get(AclKeys.ENABLED) : servers.acls();
    }

    /** Returns whether operations that no rule matches are allowed. */
    public boolean allowsByDefault() {
        Servers known = servers;
        return followsAclPolicy(known) ? known.aclPolicy().equals("allow") : config.allowsByDefault();
    }

    /** Returns the decision for connections that match no intention. The servers never loosen this agent's own deny. */
    IntentionDefault intentions() {
        String own = config.get(MeshKeys.DEFAULT_INTENTION_POLICY);
        return IntentionDefault.of(
                own.isEmpty() && config.allowsByDefault() ? servers.intentionPolicy() : own, allowsByDefault());
    }

    /** Returns the settings that make this agent stricter than its own configuration, as they would be written there. */
    List<String> inherited() {
        List<String> settings = new ArrayList<>();
        if (aclsEnabled() && !config.get(AclKeys.ENABLED)) {
            settings.add("acl.enabled = true");
        }
        if (!allowsByDefault() && config.allowsByDefault()) {
            settings.add("acl.default_policy = \"deny\"");
        } else if (!intentions().allow() && config.intentionDefault().allow()) {
            settings.add("default_intention_policy = \"deny\"");
        }
        return settings;
    }

    /** Returns whether {@link #allowsByDefault} is more than the built-in value. */
    boolean hasAclPolicy() {
        return config.settings().has(AclKeys.DEFAULT_POLICY)
                || !servers.aclPolicy().isEmpty();
    }

    /** Runs a listener, which must not block, after each change. Returns the action that removes it. */
    Runnable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Completes when the default policy is known, or an attempt to read it has failed. */
    Reply<Boolean> settled() {
        Servers known = servers;
        return followsAclPolicy(known) && known.aclPolicy().isEmpty() ? fetch() : Reply.of(true);
    }

    /** Wraps the router for token lookups, so that one server without ACLs causes a failed lookup, not unlimited access. */
    Router forLookups(Router router) {
        return new Router() {
            @Override
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                return router.call(method, request, caller)
                        .otherwise(cause -> Reply.failed(
                                ErrorCode.of(cause) == ErrorCode.ACL_DISABLED && servers.acls()
                                        ? new RpcException("a server lacks acl.enabled, which the others have")
                                        : cause));
            }
        };
    }

    /** Starts following the servers of a client agent. */
    void follow(GossipPools gossip, AclCalls aclCalls, Timers timers, Executor blocking) {
        calls = aclCalls;
        onChange(() -> blocking.execute(this::store));
        Runnable arrived = () -> {
            readTags(gossip.servers(), false);
            fetch().whenDone(_ -> {});
        };
        gossip.pools().lanEvents().add(new ServerArrivals(arrived));
        refresh(gossip, timers);
    }

    private void refresh(GossipPools gossip, Timers timers) {
        readTags(gossip.servers(), true);
        fetch().whenDone(_ -> {
            boolean known = servers.decided() && (hasAclPolicy() || !servers.acls());
            timers.schedule(known ? REFRESH : RETRY, () -> refresh(gossip, timers));
        });
    }

    /**
     * While the servers disagree on ACLs, an agent keeps its decision. During a rollout, the servers without ACLs would reject
     * its token lookups, and later, one server that has lost its configuration must not open it. A new agent cannot tell
     * those cases apart, so it enforces ACLs.
     *
     * @param complete false while the servers arrive one by one
     */
    private void readTags(LanServers lan, boolean complete) {
        List<ServerMember> alive = lan.alive();
        if (alive.isEmpty()) {
            return;
        }
        Predicate<ServerMember> hasAcls = server -> server.member().tag("acls").equals("1");
        boolean all = alive.stream().allMatch(hasAcls);
        boolean any = alive.stream().anyMatch(hasAcls);
        boolean none = complete && lan.present().stream().noneMatch(hasAcls);
        Set<String> policies = alive.stream().map(IntentionTag::of).collect(Collectors.toSet());
        String intentions = policies.contains("deny") ? "deny" : policies.equals(Set.of("allow")) ? "allow" : "";
        update(known -> {
            boolean acls = all || (known.decided() ? known.acls() && !none : any);
            return new Servers(known.decided() || acls || complete, acls, acls ? known.aclPolicy() : "", intentions);
        });
    }

    private Reply<Boolean> fetch() {
        AclCalls started = calls;
        if (started == null || !followsAclPolicy(servers)) {
            return Reply.of(true);
        }
        return started.defaultPolicy()
                .map(policy -> {
                    update(known -> new Servers(known.decided(), known.acls(), policy, known.intentionPolicy()));
                    return true;
                })
                .otherwise(_ -> Reply.of(false));
    }

    private boolean followsAclPolicy(Servers known) {
        return known.acls() && !config.settings().has(AclKeys.DEFAULT_POLICY);
    }

    private synchronized void update(UnaryOperator<Servers> change) {
        Servers changed = change.apply(servers);
        if (!changed.equals(servers)) {
            servers = changed;
            listeners.forEach(Runnable::run);
        }
    }

    /** A file that cannot be read denies until a server is found. */
    private static Servers load(Path file) {
        try {
            String[] fields = Files.readString(file).strip().split(",", -1);
            if (fields.length == 3) {
                return new Servers(true, !fields[0].equals("false"), fields[1], fields[2]);
            }
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("error", FileErrors.reason(e)).log("failed to read {}", file);
        }
        return new Servers(true, true, "", "");
    }

    private void store() {
        if (file == null || !servers.decided()) {
            return;
        }
        synchronized (listeners) {
            Servers known = servers;
            try {
                DurableFile.replace(
                        file, known.acls() + "," + known.aclPolicy() + "," + known.intentionPolicy() + "\n");
            } catch (IOException e) {
                LOG.atWarn().addKeyValue("error", FileErrors.reason(e)).log("failed to write {}", file);
            }
        }
    }
}
