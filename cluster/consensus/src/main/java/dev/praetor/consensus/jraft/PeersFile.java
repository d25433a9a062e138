package dev.praetor.consensus.jraft;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads {@code raft/peers.json}, with which an operator sets a new configuration after quorum is lost. The format is
 * Consul's: a list of objects with {@code id}, {@code address} and {@code non_voter}. The adjacent {@code peers.info}
 * explains the procedure; a {@code peers.json} that predates it is considered stale and is not applied. Messages and
 * rules match the observed behavior of Consul 1.21.4.
 */
final class PeersFile {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private static final String INFO = """
        Use peers.json in this directory only to recover from a permanent loss of quorum.
        It replaces the Raft configuration of the surviving servers.

        1. Stop all surviving servers.
        2. Write the same peers.json into this directory on each of them:

           [
             {"id": "11111111-1111-1111-1111-111111111111", "address": "192.0.2.1:8300", "non_voter": false},
             {"id": "22222222-2222-2222-2222-222222222222", "address": "192.0.2.2:8300", "non_voter": false}
           ]

           Each id is the content of that server's node-id file; non_voter is optional.
           List only servers that have data. Other servers can join afterwards.
        3. Start the servers. Each one applies the list and deletes the file.

        Writes that reached only the lost servers are gone, even if they were acknowledged.
        The survivors elect the server with the newest log. Its writes are kept, even if they
        were not committed.
        """;

    private final Path directory;
    private final Path file;

    PeersFile(Path directory) {
        this.directory = directory;
        file = directory.resolve("peers.json");
    }

    /**
     * Returns the members listed in the file, or an empty list if there is no file.
     *
     * @param self this server's node ID, which the file must list
     * @throws ConsensusStartException if the file cannot be applied
     */
    List<Member> read(String self) {
        try {
            Path info = directory.resolve("peers.info");
            if (!Files.exists(info)) {
                PrivateFiles.createDirectory(directory);
                if (Files.deleteIfExists(file)) {
                    LOG.atWarn()
                            .addKeyValue("file", file)
                            .log("deleted peers.json file (see peers.info for details) without applying it, because"
                                    + " peers.info was missing; to recover, stop the server and write it again");
                }
                DurableFile.replace(info, INFO);
            }
            if (!Files.exists(file)) {
                return List.of();
            }
            LOG.info("found peers.json file, recovering Raft configuration...");
            List<Member> members = members(TextDecoder.read(file));
            if (members.stream().noneMatch(member -> member.id().equals(self))) {
                throw new ConsensusStartException(
                        "recovery failed: " + file + " does not list this server's ID " + self + " (it lists "
                                + members.stream().map(Member::id).toList() + "); each \"id\" must be the content of"
                                + " a server's node-id file, not its name. Nothing was changed",
                        null);
            }
            return members;
        } catch (IOException cause) {
            throw new ConsensusStartException("recovery failed to read " + file + ": " + cause.getMessage(), cause);
        }
    }

    /** Deletes the file after a successful recovery. */
    void delete() {
        try {
            Files.delete(file);
            DurableFile.syncDirectory(directory);
        } catch (IOException cause) {
            throw new ConsensusStartException(
                    "recovery failed to delete peers.json, please delete manually (see peers.info for details): "
                            + cause.getMessage(),
                    cause);
        }
        LOG.info("deleted peers.json file after successful recovery");
    }

    private static List<Member> members(byte[] text) {
        try {
            List<Member> members = new ArrayList<>();
            if (!(JsonTree.parse(text) instanceof List<?> entries)) {
                throw new JsonSyntaxException(
                        "json: cannot unmarshal a non-array value into Go value of type" + " []raft.configEntry");
            }
            for (Object entry : entries) {
                members.add(member(entry));
            }
            check(members);
            return members;
        } catch (JsonSyntaxException e) {
            throw new ConsensusStartException("recovery failed to parse peers.json: " + e.messageWithPosition(), e);
        }
    }

    private static Member member(Object entry) {
        if (!(entry instanceof Map<?, ?> fields)) {
            String kind = entry instanceof String ? "string" : "value";
            throw new JsonSyntaxException("json: cannot unmarshal " + kind + " into Go value of type raft.configEntry");
        }
        String id = "";
        String address = "";
        boolean voter = true;
        for (Map.Entry<?, ?> field : fields.entrySet()) {
            // Go matches field names case-insensitively.
            switch (String.valueOf(field.getKey()).toLowerCase(Locale.ROOT)) {
                case "id" -> id = text(field);
                case "address" -> address = text(field);
                case "non_voter" -> voter = !Boolean.TRUE.equals(field.getValue());
                default -> {}
            }
        }
        return new Member(id, address, voter);
    }

    private static String text(Map.Entry<?, ?> field) {
        if (field.getValue() instanceof String text) {
            return text;
        }
        throw new JsonSyntaxException("json: the field " + field.getKey() + " must be a string");
    }

    private static void check(List<Member> members) {
        Set<String> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (Member member : members) {
            if (member.id().isEmpty()) {
                throw new JsonSyntaxException("empty ID in configuration: " + format(members));
            }
            if (member.address().isEmpty()) {
                throw new JsonSyntaxException("empty address in configuration: " + format(member));
            }
            if (!ids.add(member.id())) {
                throw new JsonSyntaxException("found duplicate ID in configuration: " + member.id());
            }
            if (!addresses.add(member.address())) {
                throw new JsonSyntaxException("found duplicate address in configuration: " + member.address());
            }
        }
        if (members.stream().noneMatch(Member::voter)) {
            throw new JsonSyntaxException("need at least one voter in configuration: " + format(members));
        }
    }

    private static String format(List<Member> members) {
        return "{[" + String.join(" ", members.stream().map(PeersFile::format).toList()) + "]}";
    }

    private static String format(Member member) {
        return "{" + (member.voter() ? "Voter" : "Nonvoter") + " " + member.id() + " " + member.address() + "}";
    }
}
