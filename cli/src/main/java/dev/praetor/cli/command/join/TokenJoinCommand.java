package dev.praetor.cli.command.join;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.discover.DiscoverSpec;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.tls.PemText;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.PinnedServer;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.command.JoinCommand;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.join.JoinRequest;
import dev.praetor.model.join.JoinRequestCodec;
import dev.praetor.model.join.JoinResponse;
import dev.praetor.model.join.JoinResponseCodec;
import dev.praetor.model.join.JoinToken;
import dev.praetor.model.wire.JsonWriter;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** {@code join}: sets up this machine with a join token, or passes addresses on to {@link JoinCommand}. */
public final class TokenJoinCommand implements Command {

    private static final Pattern SELECTS_TOKEN_FORM =
            Pattern.compile("(?s)\\s*" + JoinToken.PREFIX + ".*|@.*|--?(config-dir|run|no-gossip)(=.*)?");

    private final SetupFlags flags = new SetupFlags();
    private final Setting<Boolean> noGossip = flags.flags()
            .bool("no-gossip", "Sets up a client agent that only dials the servers, and gets no gossip key.");
    private final Setting<List<String>> retryJoin = flags.flags()
            .list(
                    "retry-join",
                    "With -no-gossip, an address of the server port to use instead of the servers' own, such as a"
                            + " load balancer's. Can be repeated.");
    private final Setting<String> joinAddress = flags.flags()
            .string(
                    "join-addr",
                    "",
                    "With -no-gossip, where to send the join request. Defaults to the hosts in -retry-join with the"
                            + " servers' HTTPS port, and then to the addresses in the token.");

    private record Joined(JoinResponse response, String ca) {}

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        int code = runEitherForm(arguments, terminal);
        if (code == 1 && !arguments.isEmpty() && new File(arguments.getLast()).isFile()) {
            String file = arguments.getLast();
            terminal.error().println(file + " is a file. To read a join token from it, pass @" + file);
        }
        return code;
    }

    private int runEitherForm(List<String> arguments, Terminal terminal) {
        if (arguments.stream().noneMatch(SELECTS_TOKEN_FORM.asMatchPredicate())) {
            return new JoinCommand().run(arguments, terminal);
        }
        List<String> rest = CommandSetup.parse(arguments, flags.flags(), terminal);
        if (rest.size() != 1) {
            return failWithHelp(terminal, "Specify exactly one join token or @FILE, after the options.");
        }
        return flags.execute(
                terminal,
                directory -> join(directory, token(rest.getFirst(), terminal), terminal),
                TokenJoinCommand::startOver);
    }

    private static String startOver(ConfigDirectory directory) {
        return "To start over, stop the agent, and delete cluster.json, cluster/ and ca.pem from " + directory.path()
                + ". On a client agent, also delete any serf/ from the data directory, and keep the rest. For a new"
                + " node name, delete node-id there too. On a server, move the contents of that directory to a safe"
                + " place. Then run this command again with an unused token.";
    }

    private static JoinToken token(String argument, Terminal terminal) throws SetupException {
        try {
            return JoinToken.parse(DataArgument.text(argument, terminal.in()).strip());
        } catch (IOException | IllegalArgumentException e) {
            throw new SetupException(String.valueOf(e.getMessage()));
        }
    }

    private void join(ConfigDirectory directory, JoinToken token, Terminal terminal) throws SetupException {
        if (noGossip.get() && token.server()) {
            throw new SetupException("-no-gossip needs a client agent's join token, because servers must gossip;"
                    + " create one without -server");
        }
        RuntimeConfig config = directory.prepare(token, noGossip.get());
        boolean gossips = ClusterSettings.gossips(config);
        if (gossips && (retryJoin.isGiven() || joinAddress.isGiven())) {
            throw new SetupException("-retry-join and -join-addr need -no-gossip, because an agent that gossips must"
                    + " reach every server directly");
        }
        JoinRoutes routes = new JoinRoutes(retryJoin.get(), joinAddress.get());
        routes.validate();
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        JoinRequest request = new JoinRequest(
                token.secret(),
                config.node().name(),
                CredentialFiles.signingRequest(key, config),
                ClusterSettings.httpsPort(config),
                !gossips);
        Joined joined = send(token, routes.joinAddresses(token), JsonWriter.encode(request, JoinRequestCodec.INSTANCE));
        JoinResponse response = joined.response();
        if (response.server() != token.server()) {
            throw new SetupException("the join token was altered: the servers issued it for another role");
        }
        List<String> servers = Objects.requireNonNullElse(response.retryJoin(), List.of());
        if (!servers.stream().allMatch(DiscoverSpec::isPlainAddress)) {
            throw new SetupException("the server sent a retry_join entry that is not an address, and could run a"
                    + " command on this machine; check where the join token came from");
        }
        directory.write(
                config,
                ClusterSettings.render(config, directory, response.gossipKey(), routes.retryJoin(servers)),
                joined.ca(),
                "",
                files -> {
                    files.writeCredentials(response.certificate(), key);
                    files.writeToken(response.agentToken());
                });
        terminal.out()
                .println("Set up " + config.node().name() + " as a " + (token.server() ? "server" : "client agent")
                        + " of datacenter " + token.datacenter() + (gossips ? "." : ", without gossip."));
        if (!gossips && !response.gossipKey().isEmpty()) {
            terminal.error()
                    .println("Warning: the servers do not support agents without gossip. This agent keeps trying until"
                            + " they run Praetor.");
        }
    }

    /** Tries each server until one accepts or rejects the request. */
    private static Joined send(JoinToken token, List<String> addresses, byte[] body) throws SetupException {
        List<String> failures = new ArrayList<>();
        for (String address : addresses) {
            try {
                PinnedServer.Verified server = PinnedServer.connect(address, token.caHash(), token.serverName());
                AgentResponse response = server.client().send("POST", new Target("/v1/praetor/join"), body);
                if (List.of(400, 403, 409).contains(response.status())) {
                    throw new SetupException(address + " rejected the request: " + response.status() + " ("
                            + response.text().strip() + ")");
                }
                return new Joined(response.decode(JoinResponseCodec.INSTANCE), PemText.of(server.ca()));
            } catch (ClientException | PkiException e) {
                failures.add(address + ": " + e.getMessage());
            }
        }
        throw new SetupException("no server accepted the request:\n  " + String.join("\n  ", failures));
    }

    @Override
    public String help() {
        String tokenForm = Help.of("""
            Usage: praetor join [options] TOKEN | @FILE

              Sets up this machine as a member of a cluster that "praetor init" created.
              The token comes from "praetor join-token create" and decides whether the
              agent is a server. Writes cluster.json, ca.pem and the agent's keys to the
              configuration directory.\
            """, new FlagSet(), flags.flags());
        return new JoinCommand().help() + "\n\n  Only in Praetor:\n\n" + tokenForm.replaceAll("(?m)^(?=.)", "    ");
    }
}
