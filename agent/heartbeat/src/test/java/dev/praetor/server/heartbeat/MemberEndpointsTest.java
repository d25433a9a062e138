package dev.praetor.server.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.cluster.ListedMembers;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.heartbeat.ForceLeaveRequest;
import dev.praetor.model.heartbeat.MemberPage;
import dev.praetor.model.heartbeat.MemberPageRequest;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.TestServer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MemberEndpointsTest {

    private final Fleet fleet = new Fleet(Seed.VALUE, AclSettings.OFF);

    @AfterEach
    void close() {
        fleet.close();
    }

    private TestServer follower() {
        return fleet.servers[(fleet.leader() + 1) % 3];
    }

    private List<String> list(Permissions caller, int pageSize, boolean filtered) {
        List<String> names = new ArrayList<>();
        boolean hidden = false;
        String after = "";
        do {
            MemberPageRequest request = new MemberPageRequest("", after, after.isEmpty(), QueryOptionsCodec.ZERO);
            MemberPage page = MemberEndpoints.page(follower().node.heartbeats().members(), request, caller, pageSize);
            page.members().forEach(member -> names.add(member.name()));
            hidden |= page.meta().resultsFilteredByAcls();
            after = page.next();
            assertThat(after.isEmpty() || names.contains(after)).isTrue();
        } while (!after.isEmpty());
        assertThat(hidden).isEqualTo(filtered);
        return names;
    }

    @Test
    void pagesOfAnySizeListEachReadableMemberOnce() throws RulesException {
        List.of("db", "web", "web-1", "Web-2", "web-3", "zk").forEach(fleet::join);
        fleet.advance(2);
        List<Member> all = follower().node.heartbeats().members().members();
        Permissions narrow = new Permissions(
                Authorizer.of(List.of(RuleSet.parse("node_prefix \"web\" { policy = \"read\" }")), false), "a");
        for (int size = 1; size <= 7; size++) {
            assertThat(list(Permissions.UNLIMITED, size, false))
                    .hasSize(9)
                    .containsExactlyInAnyOrderElementsOf(
                            all.stream().map(Member::name).toList());
            assertThat(list(narrow, size, true)).containsExactly("web", "web-1", "web-3");
        }
        all.forEach(member ->
                assertThat(ListedMembers.toMember(ListedMembers.of(member))).isEqualTo(member));
    }

    @Test
    void followerForwardsAForceLeaveAndReportsWhenTheLastAgentIsGone() {
        List<Boolean> stored = new ArrayList<>();
        follower().node.heartbeats().members().followStored(stored::add);
        Fleet.Agent agent = fleet.join("web");
        fleet.advance(2);
        agent.close();
        fleet.advance(20);
        assertThat(follower().call(HeartbeatMethods.FORCE_LEAVE_AGENT, prune("other")))
                .isFalse();
        assertThat(follower().call(HeartbeatMethods.FORCE_LEAVE_IN_POOL, prune("web")))
                .isFalse();

        List<Boolean> found = new ArrayList<>();
        follower()
                .node
                .router()
                .call(HeartbeatMethods.FORCE_LEAVE_AGENT, prune("WEB"), Caller.SELF)
                .map(response -> found.add(response.value()))
                .whenDone(_ -> {});
        fleet.advance(2);
        assertThat(found).containsExactly(true);
        assertThat(fleet.health("web")).isEqualTo("absent");
        assertThat(stored).containsExactly(false, true, false);
    }

    private static ForceLeaveRequest prune(String node) {
        return new ForceLeaveRequest("", node, true, TestServer.NO_TOKEN);
    }
}
