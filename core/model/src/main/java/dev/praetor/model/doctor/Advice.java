package dev.praetor.model.doctor;

import dev.praetor.base.JavaRuntime;
import dev.praetor.base.text.ShellWord;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.doctor.Situation.Fact;
import dev.praetor.model.feature.OldestRelease;
import dev.praetor.model.migration.ServerRegistrations;
import dev.praetor.model.migration.TakeoverCheck;
import java.util.List;

/**
 * Chooses the fix for each problem. A command follows a colon, has all its required arguments, and ends its clause, so
 * that it can be copied. Pure.
 */
public record Advice(Situation situation) {
    private static final String AFTER_OUTAGE = "Wait until the cluster accepts writes again, and repeat this check";
    private static final String LEAVE_DEV_MODE =
            "A dev agent is for development only. For production, create a cluster with: praetor init";
    private static final String REACH_DATACENTER =
            "Check that the datacenter has a leader, and that the servers here can reach its"
                    + " ports 8300 and 8302, or its mesh gateways";
    private static final String NO_QUORUM_TO_REPAIR =
            "docs/operate/failures/damaged-files.md#when-there-is-no-quorum-to-repair-from";
    private static final String REJOIN = "see docs/operate/failures/client-agents.md#rejoin-a-client-agent";

    public List<Finding> findings(List<Observation> observations) {
        return observations.stream().map(this::finding).toList();
    }

    public Finding finding(Observation observed) {
        Problem problem = observed.problem();
        return problem == null
                ? Finding.ok(observed.id(), observed.message())
                : new Finding(
                        observed.id(),
                        observed.level(),
                        observed.message(),
                        fix(problem, observed.subjects()),
                        List.of(problem.code()));
    }

    private String fix(Problem problem, List<String> subjects) {
        String names = String.join(", ", subjects);
        return switch (problem) {
            case DISK_FULL ->
                "Free up space on the file system of data_dir, or enlarge it. Keep everything in data_dir itself";
            case DISK_STALLED ->
                "Check the disk and the kernel log on " + names
                        + ". A server resumes when its disk does; start it if it has exited";
            case REPAIR_REQUESTED ->
                "A repair begins once the other servers have a leader, so start any that are stopped. If they are too"
                        + " few, cancel the request, which loses nothing. Stop " + subjects.getFirst()
                        + ", and run there: praetor operator raft repair -keep-data DATA_DIR. Then start it. If its"
                        + " data must not be used, see " + NO_QUORUM_TO_REPAIR;
            case DATA_DAMAGED -> enableRepair(names);
            case DATA_SET_ASIDE ->
                "Check the disk of " + names
                        + ". After a conflict or a recovery, the old files may hold writes that the cluster lacks; see"
                        + " docs/operate/failures/set-aside-data.md. Once the repair is complete, delete them on that"
                        + " server with: praetor operator raft repair -delete-set-aside DATA_DIR";
            case HISTORIES_CONFLICT ->
                "Compare the sides with stale reads, and choose the one whose writes you need. Stop all servers of the"
                        + " other side, run \"praetor operator raft repair -yes DATA_DIR\" on each, and start them. They"
                        + " set their own data aside; see docs/operate/failures/split-cluster.md#choose-a-side";
            case RAFT_SNAPSHOT_FAILING ->
                "Free up space for data_dir on " + names
                        + ", or correct the error shown. The snapshot is retried at each raft_snapshot_interval";
            case CLOCK_SKEW -> "Synchronize the clocks, for example with: timedatectl set-ntp true";
            case LONG_GC_PAUSE -> "Give the server more CPU and memory, or raise performance.raft_multiplier";
            case JAVA_VULNERABLE ->
                restart("Upgrade to Java " + JavaRuntime.MINIMUM + " or later, or to a package that includes it");
            case CLIENT_JVM_OPTIONS -> restart("Start the agent with the -server flag");
            case STORE_FILLING, STORE_FULL -> makeRoom(names);
            case PREFIX_FULL -> write("Delete keys under the prefix, or raise its max_bytes in key_rules and reload");
            case INVALID_VALUES -> write("Correct or delete the invalid values");
            case ENTRIES_FAILING ->
                write("Remove the cause of each error, or correct or delete the entry where it comes from. Until then,"
                        + " its previous version stays in effect");
            case CONFIG_REJECTED ->
                write("Correct the values, or undo the change on the web UI's overview. That page and kv status show"
                        + " the reasons");
            case CONFIG_PENDING ->
                "Check that each instance's mirror or application is running, and that its token is valid. If it no"
                        + " longer follows the keys, withdraw its report";
            case HISTORY_DOMINATED ->
                subjects.isEmpty()
                        ? "Repeat this check with a token that may list all keys"
                        : write("If you do not need that history, add " + names + " to history.exclude_prefixes on a"
                                + " server, keeping the current prefixes, and run there: praetor reload. Otherwise,"
                                + " raise history.max_bytes");

            case HEARTBEATS_FAILING ->
                "If a server rejected them, correct the cause that it names. Otherwise, start the servers, and check"
                        + " that this agent can reach their server port (8300) at an address in retry_join"
                        + ifEnrolledClient(". If this node was revoked, " + REJOIN);
            case HEARTBEAT_TOKEN_REJECTED ->
                "Give this agent a token with node:write on its node: " + setToken("agent");
            case NO_SERVER_KNOWN ->
                "Start the servers, and check the gossip port (8301). If they have moved, add one to retry_join and"
                        + " restart this agent" + ifEnrolledClient(". If the cluster was rebuilt, " + REJOIN);
            case SERVERS_UNREACHABLE ->
                situation.is(Fact.SERVER)
                        ? "Read this server's log; it may still be starting, or be waiting for a repair"
                        : "Check that the servers run, and that this agent can reach their server port (8300)"
                                + ifEnrolledClient(". If this node was revoked, " + REJOIN);
            case NOT_JOINED ->
                subjects.isEmpty()
                        ? "Start the missing servers, and check that this one can reach an address in retry_join. In a"
                                + " new manual setup, also check bootstrap_expect"
                        : "Keep the data directory on " + names
                                + ", and repeat this check there. This server cannot vote until a leader has sent it"
                                + " the cluster's data";
            case QUORUM_LOST -> unlessRepairRequested(restoreQuorum(names));
            case RECOVERY_BLOCKED ->
                subjects.isEmpty()
                        ? "Keep the servers' data directories, and see"
                                + " docs/operate/failures/split-cluster.md#when-a-lost-server-returns"
                        : "Keep the surviving servers' data directories, and start " + names
                                + ". If that is impossible, see"
                                + " docs/operate/failures/lost-quorum.md#errors-and-automation";
            case NO_LEADER ->
                unlessRepairRequested(
                        subjects.isEmpty()
                                ? "Wait for the election. If it does not end, read the servers' logs"
                                : "The election needs " + names
                                        + ": check a stalled disk, and upgrade a server that runs 0.9.0. If that is"
                                        + " impossible, see docs/operate/failures/lost-quorum.md");
            case LEADER_CANNOT_COMMIT ->
                subjects.isEmpty()
                        ? "Check the servers' disks, and that large packets get through on their server port (8300)"
                        : "Bring back " + names
                                + ": start a stopped server, check a stalled disk, and give a repair the"
                                + " space to finish. If that is impossible, see docs/operate/failures/lost-quorum.md";
            case SERVERS_NOT_CHECKED ->
                situation.consulIsInCharge()
                        ? "Check Consul's servers with: praetor operator autopilot state. To replace them, see"
                                + " docs/migrate/overview.md"
                        : "Repeat this check on a server with the current release of Praetor";
            case VOTERS_DOWN ->
                "Start " + names + ". If that is impossible, see docs/operate/maintenance/replace-server.md";
            case SERVER_MISSING ->
                write("Start each server. If one is gone for good, remove it, as in: praetor force-leave -prune "
                        + first(subjects));
            case TOO_FEW_SERVERS -> addServers();
            case REPLICA_DIFFERS ->
                write("Wait for the automatic repair of " + names + "; its log says if none is possible."
                        + " Then run: praetor operator raft verify");
            case REPLICAS_DISPUTED ->
                write("Start any stopped servers, finish any upgrade, and run: praetor operator raft verify. If no"
                        + " majority agrees, see"
                        + " docs/operate/maintenance/replica-check.md#when-no-majority-agrees");
            case VERSIONS_DIFFER ->
                subjects.isEmpty()
                        ? "Finish the upgrade one server at a time; check each with: praetor version"
                        : "The agents " + names + " are too old. " + OldestRelease.REMEDY;
            case UPGRADE_UNFINISHED ->
                write("Once you no longer need to downgrade the servers, run: praetor operator finish-upgrade");
            case GOSSIP_ISOLATED ->
                "Check that this agent and the servers can reach each other's gossip port (8301, TCP and UDP), and"
                        + " read this agent's log";
            case MEMBERSHIP_NOT_STORED -> "Make " + names + " writable for the agent";

            case AGENTLESS_SUSPENDED -> write("Add the agentless block to a server, and run there: praetor reload");
            case SETTINGS_DIFFER ->
                "Set the same value on every server, and run there: praetor reload. It says if a restart is needed";
            case SETTING_OVERRIDDEN ->
                "Delete the setting from that server's files, and run there: praetor reload. To apply those files to"
                        + " the whole cluster instead, keep the setting and add -adopt, which also removes every"
                        + " cluster setting that they lack";
            case SETTING_NOT_RESTORED ->
                write("If you need the setting, add it to a server's files. In either case, run on a server that has"
                        + " all the cluster's settings in its files: praetor reload -adopt");
            case SETTING_UNUSABLE ->
                write("That server's log has the reason. Set a valid value on a server, and run there: praetor reload");

            case RPC_CERTIFICATE_EXPIRED, CERTIFICATE_EXPIRED, CERTIFICATE_EXPIRING -> renew(names);
            case RENEWAL_FAILING ->
                "Check the clock, and correct the error in this agent's log. The agent keeps retrying";
            case MESH_ROOT_EXPIRING ->
                write("Put a new CA configuration in a file (see docs/mesh/certificates.md#rotate-the-root),"
                        + " and run in the primary datacenter: praetor connect ca set-config -config-file FILE");
            case MESH_CA_FAILING ->
                "Correct the error shown, such as an expired Vault token, or a replication token without"
                        + " operator:write. The leader retries every minute";
            case GATEWAY_CERTIFICATE_EXPIRING ->
                write("Delete the entries that no gateway uses. Put a new certificate in each of the others,"
                        + " and run: praetor config write FILE");
            case AGENT_TOKEN_REJECTED, AGENT_TOKEN_EXPIRING ->
                write("Create a replacement for each token, and set it, as in: " + setToken(first(subjects)));
            case REPLICATION_STOPPED ->
                "Correct the error shown. If the token is missing or rejected, create one in the primary (see"
                        + " docs/operate/setup/wan-federation.md), and run on each server here: "
                        + setToken("replication");
            case PRIMARY_UNREACHABLE -> REACH_DATACENTER + ". Also check primary_datacenter and retry_join_wan";
            case DATACENTER_UNREACHABLE ->
                REACH_DATACENTER + ". If it is gone for good, remove each of its servers, as in:"
                        + " praetor force-leave -wan -prune " + first(subjects);
            case SERVER_WITHOUT_ROUTE ->
                "Check that " + String.join(", ", subjects) + " can join the WAN pool, and can reach the other"
                        + " datacenter's ports 8300 and 8302, or its mesh gateways";
            case PEERING_TERMINATED ->
                write("Peer the clusters again if you still need to, but first run: praetor peering delete -name "
                        + first(subjects));
            case REGISTRATION_REJECTED, NODE_UPDATE_REJECTED ->
                "Correct each definition or its token, and reload or register it again. If the cause is on the"
                        + " servers, remove it, and the agent retries within a minute";
            case PROXY_OUTDATED ->
                "Correct the config entry or registration that causes each problem, as listed by: praetor connect"
                        + " proxies";
            case PROXY_DENIED ->
                "Restart each with a token that has service:write on its service, as in: praetor connect envoy"
                        + " -token SECRET -proxy-id " + first(subjects);
            case CERTIFICATE_NOT_YET_VALID ->
                subjects.isEmpty()
                        ? "Correct the clock of this machine, or of the server that issued the certificate"
                        : "Correct the clock. If it is right, replace " + names + " and run: praetor reload";
            case CA_EXPIRING, CA_EXPIRY_IMMINENT ->
                situation.has(Problem.CA_ROTATION_UNFINISHED)
                        ? "Finish the rotation"
                        : write("Replace the CA with: praetor tls ca rotate");
            // Without a leader, a server may be behind the others, and a restarted one does not apply its log.
            case CA_EXPIRED ->
                "Check the clock. If it is right, keep the servers running, and run on each: praetor snapshot save"
                        + " -stale FILE. Keep their data directories and your management token, and rebuild the cluster"
                        + " from the snapshot with the highest index; see docs/operate/failures/rebuild.md";
            case CA_ROTATION_UNFINISHED ->
                write(
                        subjects.isEmpty()
                                ? "Wait for these agents to confirm"
                                : "Start the agents that are not running. If they are gone for good, run: praetor tls"
                                        + " ca rotate -remove-absent");
            case SERVER_NOT_REVOKED ->
                write("Start each server. If one is gone for good, revoke it, as in: praetor force-leave -prune "
                        + first(subjects));
            case MESH_CA_INVALID ->
                write("Check the clocks. If they are right, put a new CA configuration in a file (see"
                        + " docs/mesh/certificates.md#rotate-the-root), and run:"
                        + " praetor connect ca set-config -config-file FILE -force-without-cross-signing");

            case TLS_NOT_REQUIRED ->
                secure("Install certificates, set " + String.join(" and ", subjects)
                        + ", and restart; see"
                        + " docs/operate/security/manual-tls.md#enable-tls-on-a-running-cluster");
            case GOSSIP_UNENCRYPTED ->
                secure("Create a key with: praetor keygen. Set it as encrypt on every agent, and restart them");
            case GOSSIP_ENCRYPTION_OPTIONAL ->
                secure("Once every agent has the key, set encrypt_verify_outgoing = true on all of them and restart"
                        + " them. Then do the same with encrypt_verify_incoming = true");
            case ACLS_DISABLED -> enableAcls();
            case POLICY_RESTRICTION_IGNORED ->
                write("Correct each policy, and move its rules out of any partition or namespace block: praetor acl"
                        + " policy update -name NAME -rules @FILE");
            case EXPORT_DENIED ->
                write("Add a source with Peer to each service's intentions, as in"
                        + " docs/mesh/intentions.md#callers-from-peers: praetor config write FILE");
            case DENIES_AS_SERVERS_DO ->
                restart("Give this agent's callers the tokens and intentions that they need. Then set " + names
                        + " on it, and restart it; see docs/operate/security/acls.md#client-agents");
            case MESH_DENIES_WITHOUT_ACLS ->
                restart("Create intentions for the calls that must work, and set default_intention_policy = \"deny\"."
                        + " To admit every caller instead, set it to \"allow\". Then restart the agent; see"
                        + " docs/mesh/intentions.md#default-policy");

            case NO_GRPC_PORT, GRPC_CLOSED_TO_PEERS ->
                "On each of these machines, run: praetor setup grpc"
                        + (subjects.isEmpty() ? "" : " -config-dir " + first(subjects)) + ". Then restart its agent";
            case PROXY_DISCONNECTED ->
                "Unless they use the built-in proxy, restart them with the current CA file, as in: praetor connect"
                        + " envoy -proxy-id " + first(subjects);
            case DNS_WITHOUT_TOKEN -> write(allowDns(!subjects.isEmpty()));
            case DNS_USES_LAST_RESULTS ->
                "Start the servers, or restore this agent's connection to them. Do not restart the agent meanwhile,"
                        + " because it keeps these results only in memory";
            case DNS_MISSES_AGENTLESS ->
                write("Add this rule to a policy of the DNS token: node \"" + Agentless.NODE
                        + "\" { policy = \"read\" }");
            case PEERING_FAILING ->
                "Check that the other cluster runs, and that the dialing cluster can reach the other's grpc_tls port"
                        + " or mesh gateways; see: praetor peering read -name " + first(subjects);

            case STANDBY -> write("Take over with: praetor migrate run");
            case STANDBY_MISMATCH ->
                "Read that standby's log, set Consul's value and restart it. To give it up, stop it and run: praetor"
                        + " force-leave -prune " + first(subjects);
            case MIGRATION_PAUSED ->
                "Keep a majority of both Consul's and Praetor's servers running; see: praetor migrate status. If"
                        + " Consul's is lost for good, keep those servers stopped and run: praetor migrate resolve"
                        + " -keep=praetor -accept-data-loss";
            case MIGRATION_CONFLICT ->
                "Only one side's writes can stay, so first run on a server of each side: praetor snapshot save -stale"
                        + " FILE. Then choose consul or praetor with: praetor migrate resolve -keep=SIDE"
                        + " -accept-data-loss";
            case TAKEOVER_UNVERIFIED ->
                TakeoverCheck.ADVICE
                        + ". This warning ends when you have retired Consul's servers and removed the migration block";
            case CONSUL_SERVERS_IN_USE -> ServerRegistrations.ADVICE + ". " + retire(subjects);
            case CONSUL_SERVERS_REMAIN -> retire(subjects);

            case NO_BACKUP ->
                write("Set snapshot_agent { embedded = true } and a destination on a server, and run there: praetor"
                        + " reload");
            case BACKUP_KEYS_UNLISTED ->
                write("Keep the private keys of these recipients. Put the recipients that you want in the"
                        + " snapshot_agent block of a server that has all the cluster's settings in its files, and"
                        + " run there: praetor reload -adopt");
            case BACKUP_OVERDUE ->
                "Correct the error shown, or start the snapshot agent if it has stopped; meanwhile run: praetor"
                        + " snapshot save -stale FILE";
            case BACKUP_SERVER_UNREADY ->
                write((subjects.isEmpty() ? "" : "Remove embedded = false from " + names + ". ")
                        + "Check that the servers have a schedule, with a destination outside data_dir that all of"
                        + " them can write to. After a change, run on each: praetor reload");
        };
    }

    private static String setToken(String kind) {
        return "praetor acl set-agent-token " + kind + " SECRET. Also put it in acl.tokens." + kind
                + ", unless acl.enable_token_persistence is set";
    }

    private String enableRepair(String damaged) {
        if (situation.has(Problem.VOTERS_DOWN) || situation.has(Problem.NOT_JOINED)) {
            return "Start the other servers, so that " + damaged
                    + " can copy their data. If they are gone for good, see " + NO_QUORUM_TO_REPAIR;
        }
        return "The repair of " + damaged
                + " starts once the healthy servers have a leader. If they are too few to elect one, see "
                + NO_QUORUM_TO_REPAIR;
    }

    private String restoreQuorum(String lost) {
        if (lost.isEmpty()) {
            return "Too few voters have intact data. Keep the servers' data directories, and run on a healthy server:"
                    + " praetor operator raft recover";
        }
        return situation.is(Fact.IN_MEMORY)
                ? "Start " + lost
                : "Keep the surviving servers' data directories, and start " + lost
                        + ". If one is already running, check its server port (8300) and certificate, because a"
                        + " recovery would split the cluster. If they are gone for good, run: praetor operator"
                        + " raft recover";
    }

    /** A server that waits for a requested repair has intact data, so canceling is safer than a recovery. */
    private String unlessRepairRequested(String fix) {
        return situation.has(Problem.REPAIR_REQUESTED)
                ? "Start any stopped servers, or cancel a requested repair as the disk check describes. Then repeat"
                        + " this check"
                : fix;
    }

    /** Guards a fix that writes to the cluster. */
    private String write(String fix) {
        return situation.acceptsWrites() ? fix : AFTER_OUTAGE;
    }

    /** Guards a fix that restarts the agent. */
    private String restart(String fix) {
        return situation.is(Fact.IN_MEMORY)
                ? "A dev agent loses its data when it stops, so first run: praetor snapshot save -stale FILE. " + fix
                : fix;
    }

    /** Guards a fix that changes a security setting, which all agents must agree on. */
    private String secure(String fix) {
        if (situation.is(Fact.IN_MEMORY)) {
            return LEAVE_DEV_MODE;
        }
        return situation.consulIsInCharge() ? "Change this together with Consul's servers. " + fix : fix;
    }

    private String ifEnrolledClient(String text) {
        return situation.is(Fact.ENROLLED) && !situation.is(Fact.SERVER) ? text : "";
    }

    private String makeRoom(String server) {
        if (situation.is(Fact.IN_MEMORY)) {
            return write("Delete data");
        }
        return (situation.acceptsWrites() ? "Delete data, or raise" : "Raise") + " the heap of server " + server
                + " with PRAETOR_JAVA_OPTIONS=-Xmx...";
    }

    private String addServers() {
        if (situation.is(Fact.IN_MEMORY)) {
            return LEAVE_DEV_MODE;
        }
        if (situation.consulIsInCharge()) {
            return "Run at least three standbys; start another with the same settings and its own node name";
        }
        return write(
                situation.is(Fact.ENROLLED)
                        ? "Run at least three servers; add one with: praetor join-token create -server"
                        : "Run at least three servers; start another with this cluster in retry_join, and without"
                                + " bootstrap. See docs/operate/setup/manual.md#three-servers");
    }

    /** @param ownToken whether the agent has a DNS token, which takes precedence over {@code setup dns} */
    private String allowDns(boolean ownToken) {
        String token = "a token that can read your services and their nodes, including " + Agentless.NODE;
        if (ownToken) {
            return "Replace this agent's DNS token with " + token + ": " + setToken("dns");
        }
        return situation.is(Fact.ENROLLED)
                ? "Enable DNS with: praetor setup dns. If you do not use DNS, set ports { dns = -1 } and restart"
                        + " instead"
                : "Set acl.tokens.dns to " + token + ", and run: praetor reload";
    }

    private String enableAcls() {
        if (situation.is(Fact.SERVERS_HAVE_ACLS)) {
            return restart("The servers have ACLs enabled. Copy their acl settings to this agent, give it an agent"
                    + " token, and restart it");
        }
        return secure(write("Set acl { enabled = true, default_policy = \"deny\" } on every agent and restart them."
                + " Then run: praetor acl bootstrap"));
    }

    /** @param setting empty if the agent renews the certificate itself */
    private String renew(String setting) {
        if (!setting.isEmpty()) {
            return "Replace " + setting + " and run: praetor reload";
        }
        if (!situation.is(Fact.ENROLLED) && !situation.is(Fact.SERVER)) {
            return "Check the clock. If it is right, correct the renewal error in this agent's log";
        }
        return "Check the clock. If it is right, "
                + (situation.is(Fact.SERVER) ? "restart this server, which then issues itself a certificate" : REJOIN);
    }

    private String retire(List<String> stopped) {
        return write("Keep their data directories, and retire each running server with consul leave"
                + (stopped.isEmpty() ? "" : ". Remove a stopped one, as in: praetor force-leave " + first(stopped)));
    }

    /** Quotes the first subject for a shell, because other machines choose their own names. */
    private static String first(List<String> subjects) {
        return ShellWord.of(subjects.getFirst());
    }
}
