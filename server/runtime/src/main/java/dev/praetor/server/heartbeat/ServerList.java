package dev.praetor.server.heartbeat;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.heartbeat.AdvertisedServer;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.ServerMember;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;

/** The servers that agents without gossip learn of, and a hash that is the same on every server with the same list. */
record ServerList(List<AdvertisedServer> servers, long hash) {

    static final ServerList EMPTY = new ServerList(List.of(), 0);

    static ServerList of(LanServers lan) {
        List<AdvertisedServer> servers = lan.present().stream()
                .map(ServerMember::member)
                .map(member -> new AdvertisedServer(
                        member.name(),
                        GoAddress.text(member.address().getAddress()),
                        member.address().getPort(),
                        new TreeMap<>(member.tags()),
                        member.status() == MemberStatus.ALIVE))
                .sorted(Comparator.comparing(AdvertisedServer::name))
                .toList();
        return new ServerList(
                servers,
                UUID.nameUUIDFromBytes(servers.toString().getBytes(StandardCharsets.UTF_8))
                        .getLeastSignificantBits());
    }
}
