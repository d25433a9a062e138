package dev.praetor.cli;

import static dev.praetor.cli.CommandNames.subcommandHelp;

import dev.praetor.cli.command.AgentCommand;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.EventCommand;
import dev.praetor.cli.command.ForceLeaveCommand;
import dev.praetor.cli.command.GroupCommand;
import dev.praetor.cli.command.InfoCommand;
import dev.praetor.cli.command.KeygenCommand;
import dev.praetor.cli.command.KeyringCommand;
import dev.praetor.cli.command.LeaveCommand;
import dev.praetor.cli.command.MaintCommand;
import dev.praetor.cli.command.MembersCommand;
import dev.praetor.cli.command.MonitorCommand;
import dev.praetor.cli.command.ReloadCommand;
import dev.praetor.cli.command.RttCommand;
import dev.praetor.cli.command.ValidateCommand;
import dev.praetor.cli.command.VersionCommand;
import dev.praetor.cli.command.backup.SnapshotAgentCommand;
import dev.praetor.cli.command.catalog.CatalogDatacentersCommand;
import dev.praetor.cli.command.catalog.CatalogInstancesCommand;
import dev.praetor.cli.command.catalog.CatalogNodesCommand;
import dev.praetor.cli.command.catalog.CatalogServicesCommand;
import dev.praetor.cli.command.config.ConfigDeleteCommand;
import dev.praetor.cli.command.config.ConfigListCommand;
import dev.praetor.cli.command.config.ConfigReadCommand;
import dev.praetor.cli.command.config.ConfigWriteCommand;
import dev.praetor.cli.command.connect.CaGetConfigCommand;
import dev.praetor.cli.command.connect.CaSetConfigCommand;
import dev.praetor.cli.command.connect.ConnectExplainCommand;
import dev.praetor.cli.command.connect.ConnectExposeCommand;
import dev.praetor.cli.command.connect.ConnectProxiesCommand;
import dev.praetor.cli.command.connect.envoy.EnvoyCommand;
import dev.praetor.cli.command.connect.envoy.PipeBootstrapCommand;
import dev.praetor.cli.command.connect.envoy.RedirectTrafficCommand;
import dev.praetor.cli.command.connect.proxy.ProxyCommand;
import dev.praetor.cli.command.debug.DebugCommand;
import dev.praetor.cli.command.demo.DemoCommand;
import dev.praetor.cli.command.exec.ExecCommand;
import dev.praetor.cli.command.history.HistoryCommand;
import dev.praetor.cli.command.history.HistoryEraseCommand;
import dev.praetor.cli.command.history.RollbackCommand;
import dev.praetor.cli.command.intention.IntentionCheckCommand;
import dev.praetor.cli.command.intention.IntentionCreateCommand;
import dev.praetor.cli.command.intention.IntentionDeleteCommand;
import dev.praetor.cli.command.intention.IntentionGetCommand;
import dev.praetor.cli.command.intention.IntentionListCommand;
import dev.praetor.cli.command.intention.IntentionMatchCommand;
import dev.praetor.cli.command.join.InitCommand;
import dev.praetor.cli.command.join.JoinTokenCreateCommand;
import dev.praetor.cli.command.join.JoinTokenDeleteCommand;
import dev.praetor.cli.command.join.JoinTokenListCommand;
import dev.praetor.cli.command.join.SetupDnsCommand;
import dev.praetor.cli.command.join.SetupGrpcCommand;
import dev.praetor.cli.command.join.TokenJoinCommand;
import dev.praetor.cli.command.kv.KvDeleteCommand;
import dev.praetor.cli.command.kv.KvExportCommand;
import dev.praetor.cli.command.kv.KvGetCommand;
import dev.praetor.cli.command.kv.KvImportCommand;
import dev.praetor.cli.command.kv.KvPutCommand;
import dev.praetor.cli.command.kv.KvStatusCommand;
import dev.praetor.cli.command.kv.KvSyncCommand;
import dev.praetor.cli.command.lock.LockCommand;
import dev.praetor.cli.command.login.LoginCommand;
import dev.praetor.cli.command.login.LogoutCommand;
import dev.praetor.cli.command.migrate.MigrateCheckCommand;
import dev.praetor.cli.command.migrate.MigrateCommand;
import dev.praetor.cli.command.migrate.MigrateResolveCommand;
import dev.praetor.cli.command.migrate.MigrateStatusCommand;
import dev.praetor.cli.command.mirror.KvMirrorCommand;
import dev.praetor.cli.command.operator.AutopilotGetConfigCommand;
import dev.praetor.cli.command.operator.AutopilotSetConfigCommand;
import dev.praetor.cli.command.operator.AutopilotStateCommand;
import dev.praetor.cli.command.operator.FeatureSetCommand;
import dev.praetor.cli.command.operator.FeatureUsedCommand;
import dev.praetor.cli.command.operator.FinishUpgradeCommand;
import dev.praetor.cli.command.operator.RaftListPeersCommand;
import dev.praetor.cli.command.operator.RaftRecoverCommand;
import dev.praetor.cli.command.operator.RaftRemovePeerCommand;
import dev.praetor.cli.command.operator.RaftRepairCommand;
import dev.praetor.cli.command.operator.RaftTransferLeaderCommand;
import dev.praetor.cli.command.operator.RaftVerifyCommand;
import dev.praetor.cli.command.operator.UsageInstancesCommand;
import dev.praetor.cli.command.peering.PeeringCommands;
import dev.praetor.cli.command.services.ServicesDeregisterCommand;
import dev.praetor.cli.command.services.ServicesRegisterCommand;
import dev.praetor.cli.command.snapshot.SnapshotDecodeCommand;
import dev.praetor.cli.command.snapshot.SnapshotExportCommand;
import dev.praetor.cli.command.snapshot.SnapshotInspectCommand;
import dev.praetor.cli.command.snapshot.SnapshotRestoreCommand;
import dev.praetor.cli.command.snapshot.SnapshotSaveCommand;
import dev.praetor.cli.command.status.DoctorCommand;
import dev.praetor.cli.command.status.StatusCommand;
import dev.praetor.cli.command.tls.TlsCaCreateCommand;
import dev.praetor.cli.command.tls.TlsCaExportCommand;
import dev.praetor.cli.command.tls.TlsCaRotateCommand;
import dev.praetor.cli.command.tls.TlsCertCreateCommand;
import dev.praetor.cli.command.troubleshoot.TroubleshootPortsCommand;
import dev.praetor.cli.command.troubleshoot.TroubleshootProxyCommand;
import dev.praetor.cli.command.troubleshoot.TroubleshootUpstreamsCommand;
import dev.praetor.cli.command.watch.WatchCommand;

/** Creates commands by name. Uses a switch instead of a map so that only the selected command's classes are loaded. */
final class Commands {

    private Commands() {}

    static Command create(String name) {
        if (name.equals("acl") || name.startsWith("acl ")) {
            return AclCommands.create(name);
        }
        if (name.startsWith("peering ") || name.startsWith("services export")) {
            return PeeringCommands.create(name);
        }
        return switch (name) {
            case "agent" -> new AgentCommand();
            case "catalog" -> new GroupCommand("""
                Usage: praetor catalog <subcommand> [options] [args]

                  Queries the catalog, the servers' registry of all nodes and services that is
                  used for service discovery.

                      $ praetor catalog datacenters
                      $ praetor catalog instances web
                      $ praetor catalog nodes -service=web
                      $ praetor catalog services -tags

                  Run a subcommand with -h for details.
                """, subcommandHelp("catalog"));
            case "catalog datacenters" -> new CatalogDatacentersCommand();
            case "catalog instances" -> new CatalogInstancesCommand();
            case "catalog nodes" -> new CatalogNodesCommand();
            case "catalog services" -> new CatalogServicesCommand();
            case "config" -> new GroupCommand("""
                Usage: praetor config <subcommand> [options] [args]

                  Manages config entries, the central configuration for services, gateways and
                  the service mesh.

                      $ praetor config write web.hcl
                      $ praetor config read -kind service-defaults -name web
                      $ praetor config list -kind service-defaults
                      $ praetor config delete -kind service-defaults -name web

                  Run a subcommand with -h for details.
                """, subcommandHelp("config"));
            case "config delete" -> new ConfigDeleteCommand();
            case "config list" -> new ConfigListCommand();
            case "config read" -> new ConfigReadCommand();
            case "config write" -> new ConfigWriteCommand();
            case "connect" -> new GroupCommand("""
                Usage: praetor connect <subcommand> [options] [args]

                  Manages the service mesh, which connects services with mutual TLS and
                  authorizes their connections with intentions.

                  Run a subcommand with -h for details.
                """, subcommandHelp("connect"));
            case "connect ca" -> new GroupCommand("""
                Usage: praetor connect ca <subcommand> [options] [args]

                  Manages the certificate authority that signs the certificates of services.

                      $ praetor connect ca get-config > ca.json
                      $ praetor connect ca set-config -config-file ca.json

                  Run a subcommand with -h for details.
                """, subcommandHelp("connect ca"));
            case "connect ca get-config" -> new CaGetConfigCommand();
            case "connect ca set-config" -> new CaSetConfigCommand();
            case "connect proxy" -> new ProxyCommand();
            case "connect envoy" -> new EnvoyCommand();
            case "connect envoy pipe-bootstrap" -> new PipeBootstrapCommand();
            case "connect explain" -> new ConnectExplainCommand();
            case "connect proxies" -> new ConnectProxiesCommand();
            case "connect expose" -> new ConnectExposeCommand();
            case "connect redirect-traffic" -> new RedirectTrafficCommand();
            case "debug" -> new DebugCommand();
            case "demo" -> new DemoCommand();
            case "doctor" -> new DoctorCommand();
            case "event" -> new EventCommand();
            case "exec" -> new ExecCommand();
            case "force-leave" -> new ForceLeaveCommand();
            case "history" -> new HistoryCommand();
            case "history erase" -> new HistoryEraseCommand();
            case "info" -> new InfoCommand();
            case "init" -> new InitCommand();
            case "intention" -> new GroupCommand("""
                Usage: praetor intention <subcommand> [options] [args]

                  Manages intentions, which allow or deny connections between services. If
                  several intentions match a connection, the most specific one applies.

                      $ praetor intention create web db
                      $ praetor intention create -deny '*' db
                      $ praetor intention check web db
                      $ praetor intention match db

                  Run a subcommand with -h for details.
                """, subcommandHelp("intention"));
            case "intention check" -> new IntentionCheckCommand();
            case "intention create" -> new IntentionCreateCommand();
            case "intention delete" -> new IntentionDeleteCommand();
            case "intention get" -> new IntentionGetCommand();
            case "intention list" -> new IntentionListCommand();
            case "intention match" -> new IntentionMatchCommand();
            case "join" -> new TokenJoinCommand();
            case "join-token" -> new GroupCommand("""
                Usage: praetor join-token <subcommand> [options] [args]

                  Manages the tokens with which machines join a cluster that "praetor init"
                  created.

                  Run a subcommand with -h for details.
                """, subcommandHelp("join-token"));
            case "join-token create" -> new JoinTokenCreateCommand();
            case "join-token delete" -> new JoinTokenDeleteCommand();
            case "join-token list" -> new JoinTokenListCommand();
            case "keygen" -> new KeygenCommand();
            case "keyring" -> new KeyringCommand();
            case "kv" -> new GroupCommand("""
                Usage: praetor kv <subcommand> [options] [args]

                  Reads and writes the key/value (KV) store.

                      $ praetor kv put redis/config/connections 5
                      $ praetor kv get redis/config/connections
                      $ praetor kv delete redis/config/connections

                  Run a subcommand with -h for details.
                """, subcommandHelp("kv"));
            case "kv delete" -> new KvDeleteCommand();
            case "kv status" -> new KvStatusCommand();
            case "kv export" -> new KvExportCommand();
            case "kv get" -> new KvGetCommand();
            case "kv import" -> new KvImportCommand();
            case "kv mirror" -> new KvMirrorCommand();
            case "kv put" -> new KvPutCommand();
            case "kv sync" -> new KvSyncCommand();
            case "leave" -> new LeaveCommand();
            case "lock" -> new LockCommand();
            case "login" -> new LoginCommand();
            case "logout" -> new LogoutCommand();
            case "maint" -> new MaintCommand();
            case "members" -> new MembersCommand();
            case "migrate" -> new GroupCommand("""
                Usage: praetor migrate <subcommand> [options]

                  Moves a running Consul datacenter to Praetor's servers, or back, with a short
                  write pause. All subcommands need a management token.

                      $ praetor migrate check
                """, subcommandHelp("migrate"));
            case "migrate back" -> new MigrateCommand(MigrateCommand.Direction.BACK);
            case "migrate check" -> new MigrateCheckCommand();
            case "migrate resolve" -> new MigrateResolveCommand();
            case "migrate run" -> new MigrateCommand(MigrateCommand.Direction.RUN);
            case "migrate status" -> new MigrateStatusCommand();
            case "monitor" -> new MonitorCommand();
            case "operator" -> new GroupCommand("""
                Usage: praetor operator <subcommand> [options]

                  Tools for cluster operators: manage the Raft peer set, configure autopilot,
                  check server health and report usage.

                      $ praetor operator raft list-peers
                      $ praetor operator autopilot state

                  Run a subcommand with -h for details.
                """, subcommandHelp("operator"));
            case "operator autopilot" -> new GroupCommand("""
                Usage: praetor operator autopilot <subcommand> [options]

                  Configures autopilot and shows its state. Autopilot runs on the leader. It
                  removes dead servers and promotes new servers to voters once they are stable.

                  Run a subcommand with -h for details.
                """, subcommandHelp("operator autopilot"));
            case "operator autopilot get-config" -> new AutopilotGetConfigCommand();
            case "operator autopilot set-config" -> new AutopilotSetConfigCommand();
            case "operator autopilot state" -> new AutopilotStateCommand();
            case "operator feature" -> new GroupCommand("""
                Usage: praetor operator feature <subcommand> [options]

                  Shows the cluster version, which limits a downgrade. Accepts the switches for
                  Consul's experimental features, which Praetor lacks.
                """, subcommandHelp("operator feature"));
            case "operator feature set" -> new FeatureSetCommand();
            case "operator feature used" -> new FeatureUsedCommand();
            case "operator finish-upgrade" -> new FinishUpgradeCommand();
            case "operator raft" -> new GroupCommand("""
                Usage: praetor operator raft <subcommand> [options]

                  Lists and removes Raft peers, transfers leadership, and repairs servers.

                  Run a subcommand with -h for details.
                """, subcommandHelp("operator raft"));
            case "operator raft list-peers" -> new RaftListPeersCommand();
            case "operator raft recover" -> new RaftRecoverCommand();
            case "operator raft repair" -> new RaftRepairCommand();
            case "operator raft verify" -> new RaftVerifyCommand();
            case "operator raft remove-peer" -> new RaftRemovePeerCommand();
            case "operator raft transfer-leader" -> new RaftTransferLeaderCommand();
            case "operator usage" -> new GroupCommand("""
                Usage: praetor operator usage <subcommand> [options] [args]

                  Reports how many nodes, services and service instances are registered.

                      $ praetor operator usage instances

                  Run a subcommand with -h for details.
                """, subcommandHelp("operator usage"));
            case "operator usage instances" -> new UsageInstancesCommand();
            case "peering" -> new GroupCommand("""
                Usage: praetor peering <subcommand> [options] [args]

                  Manages peerings, through which independent clusters share services.

                      $ praetor peering generate-token -name east
                      $ praetor peering establish -name west -peering-token <token>

                  Run a subcommand with -h for details.

                """, subcommandHelp("peering"));
            case "reload" -> new ReloadCommand();
            case "rollback" -> new RollbackCommand();
            case "rtt" -> new RttCommand();
            case "services" -> new GroupCommand("""
                Usage: praetor services <subcommand> [options] [args]

                  Registers and deregisters services with the local agent. If a service always
                  runs on the same node, consider defining it in the agent's configuration
                  instead.

                      $ praetor services register web.json
                      $ praetor services deregister -id=web

                  Run a subcommand with -h for details.
                """, subcommandHelp("services"));
            case "services deregister" -> new ServicesDeregisterCommand();
            case "services register" -> new ServicesRegisterCommand();
            case "setup" -> new GroupCommand("""
                Usage: praetor setup <subcommand> [options]

                  Enables features of a cluster that "praetor init" created.

                  Run a subcommand with -h for details.
                """, subcommandHelp("setup"));
            case "setup dns" -> new SetupDnsCommand();
            case "setup grpc" -> new SetupGrpcCommand();
            case "snapshot" -> new GroupCommand("""
                Usage: praetor snapshot <subcommand> [options] [args]

                  Backs up and restores the cluster state. A snapshot is a point-in-time copy of
                  the KV store, catalog, sessions, prepared queries, ACLs and all other server
                  state, in Consul's snapshot format.

                      $ praetor snapshot save backup.snap
                      $ praetor snapshot inspect backup.snap
                      $ praetor snapshot restore backup.snap

                  Run a subcommand with -h for details.
                """, subcommandHelp("snapshot"));
            case "snapshot agent" -> new SnapshotAgentCommand();
            case "snapshot decode" -> new SnapshotDecodeCommand();
            case "snapshot export" -> new SnapshotExportCommand();
            case "snapshot inspect" -> new SnapshotInspectCommand();
            case "snapshot restore" -> new SnapshotRestoreCommand();
            case "snapshot save" -> new SnapshotSaveCommand();
            case "status" -> new StatusCommand();
            case "tls" -> new GroupCommand("""
                Usage: praetor tls <subcommand> <subcommand> [options]

                  Creates the certificates for TLS between agents. Create a certificate
                  authority (CA) first, then a certificate for each server and client.

                      $ praetor tls ca create
                      $ praetor tls cert create -server
                      $ praetor tls cert create -client

                  Run a subcommand with -h for details.
                """, subcommandHelp("tls"));
            case "tls ca" -> new GroupCommand("""
                Usage: praetor tls ca <subcommand> [options]

                  Creates a certificate authority (CA) for signing agent certificates.

                      $ praetor tls ca create

                  Run a subcommand with -h for details.
                """, subcommandHelp("tls ca"));
            case "tls ca create" -> new TlsCaCreateCommand();
            case "tls ca export" -> new TlsCaExportCommand();
            case "tls ca rotate" -> new TlsCaRotateCommand();
            case "tls cert" -> new GroupCommand("""
                Usage: praetor tls cert <subcommand> [options]

                  Creates TLS certificates for agents.

                      $ praetor tls cert create -server
                      $ praetor tls cert create -server -ca my-ca.pem -key my-ca-key.pem

                  Run a subcommand with -h for details.
                """, subcommandHelp("tls cert"));
            case "tls cert create" -> new TlsCertCreateCommand();
            case "troubleshoot" -> new GroupCommand("""
                Usage: praetor troubleshoot <subcommand> [options]

                  Diagnoses Envoy proxies and network ports.

                  Run a subcommand with -h for details.
                """, subcommandHelp("troubleshoot"));
            case "troubleshoot ports" -> new TroubleshootPortsCommand();
            case "troubleshoot proxy" -> new TroubleshootProxyCommand();
            case "troubleshoot upstreams" -> new TroubleshootUpstreamsCommand();
            case "validate" -> new ValidateCommand();
            case "version" -> new VersionCommand();
            case "watch" -> new WatchCommand();
            default -> throw new IllegalArgumentException("no such command: " + name);
        };
    }
}
