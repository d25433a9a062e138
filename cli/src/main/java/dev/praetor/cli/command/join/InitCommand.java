package dev.praetor.cli.command.join;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.UiKeys;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.agent.join.MembershipFiles;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.KeygenCommand;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.ClusterSeed;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.server.join.NodeCertificates;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** {@code init}: sets up the first server of a secure cluster. It needs no network. */
public final class InitCommand implements Command {

    private final SetupFlags flags = new SetupFlags();
    private final Setting<Boolean> dns =
            flags.flags().bool("dns", "Enables DNS on all agents. " + SetupDnsCommand.EFFECT);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = CommandSetup.parse(arguments, flags.flags(), terminal);
        if (!rest.isEmpty()) {
            return failWithHelp(terminal, "This command takes no arguments.");
        }
        return flags.execute(terminal, directory -> initialize(directory, terminal), InitCommand::startOver);
    }

    private static String startOver(ConfigDirectory directory) {
        return "To start over with an empty cluster, stop the agent. Move cluster.json, cluster/, ca.pem and any"
                + " management.token from " + directory.path() + " to a safe place, and also the contents of the data"
                + " directory. Then run this command again.\n"
                + "Keep the management token, because a restored snapshot of the old cluster needs it (see"
                + " docs/operate/failures/rebuild.md).";
    }

    private void initialize(ConfigDirectory directory, Terminal terminal) throws SetupException {
        RuntimeConfig config = directory.prepareFirstServer();
        Instant now = Instant.now();
        ClusterAuthority authority = NodeCertificates.newAuthority(
                config.node().datacenter(),
                ClusterSettings.domain(config),
                config.settings().get(EnrollmentKeys.CERT_TTL),
                now);
        EnrolledNode node = new EnrolledNode(
                config.node().name(),
                EnrolledNode.newId(config.node().name(), UUID.randomUUID()),
                true,
                ClusterSettings.httpsPort(config),
                0);
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        String chain = NodeCertificates.issue(authority, node, key.publicKey(), CredentialFiles.addresses(config), now);
        ClusterSeed seed = new ClusterSeed(authority, node, UUID.randomUUID().toString());
        directory.write(
                config,
                ClusterSettings.render(config, directory, KeygenCommand.newKey(), List.of()),
                authority.certificate(),
                seed.managementToken(),
                files -> {
                    files.writeCredentials(chain, key);
                    files.writeSeed(seed);
                    if (dns.get()) {
                        new MembershipFiles(files.directory()).requestDns();
                    }
                });
        terminal.out()
                .println(
                        "Set up " + node.name() + " as the first server of datacenter " + authority.datacenter() + ".");
        terminal.out().println("CA certificate:   " + directory.caFile());
        terminal.out().println("Management token: " + directory.managementTokenFile());
        terminal.out().println("Web UI:           " + describeUi(config));
        terminal.out()
                .println("DNS:              "
                        + (dns.get()
                                ? "enabled. " + SetupDnsCommand.EFFECT
                                : "disabled, because DNS queries carry no ACL token. To allow them, run:"
                                        + " praetor setup dns"));
    }

    private static String describeUi(RuntimeConfig config) {
        if (config.settings().has(UiKeys.ENABLED) && !config.ui().isServed()) {
            return "disabled by ui_config.enabled";
        }
        NetworkConfig network = config.network();
        return config.ui()
                .url(network)
                .filter(url -> url.startsWith("http://"))
                .orElse("https://" + host(network.advertise()) + ":"
                        + network.ports().https() + config.ui().address());
    }

    private static String host(String address) {
        return address.contains(":") && !address.startsWith("[") ? "[" + address + "]" : address;
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor init [options]

              Sets up the first server of a new cluster with mutual TLS, gossip encryption
              and default-deny ACLs. Writes cluster.json, the agent's keys, ca.pem and
              management.token to the configuration directory.

              Once the agent runs, add machines with "praetor join-token create" and
              "praetor join".\
            """, new FlagSet(), flags.flags());
    }
}
