package dev.praetor.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MemberTableTest {
    @Test
    void lookupByNameAgreesWithAScanOfAllMembers() {
        List<String> names = List.of("web", "Web", "WEB", "web1", "db", "DB", "ärger", "Ärger");
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 8301);
        Member.Versions versions = new Member.Versions(1, 5, 2, 2, 5, 4);
        SplittableRandom random = new SplittableRandom(Seed.VALUE);
        MemberTable table = new MemberTable();
        for (int step = 0; step < 500; step++) {
            String changed = names.get(random.nextInt(names.size()));
            KnownMember known = table.get(changed);
            if (known == null) {
                table.add(new KnownMember(new Member(changed, address, Map.of(), MemberStatus.ALIVE, versions), 0));
            } else if (random.nextBoolean()) {
                table.status(known, MemberStatus.FAILED);
            } else {
                table.remove(known);
            }
            for (String name : names) {
                assertThat(table.named(name))
                        .isEqualTo(table.view().stream()
                                .filter(member -> member.name().equalsIgnoreCase(name))
                                .toList());
            }
        }
    }
}
