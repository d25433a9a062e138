package dev.praetor.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.EstablishedTag;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.gossip.cluster.RaftClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Advertising a server alongside non-Praetor servers (ARCHITECTURE.md section 8). */
class AdvertisementTest {

    private final List<Member> members = new ArrayList<>(List.of(TestMembers.praetorServer("me", "id-me")));
    private final List<Map<String, String>> lanUpdates = new ArrayList<>();

    private final List<Boolean> wan = new ArrayList<>();

    private final ManualClock clock = new ManualClock();

    private Advertisement advertisement(boolean joins) {
        return new Advertisement("dc1", TestMembers.server("me", "id-me").tags(), stage(), joins, clock);
    }

    private Advertisement standby() {
        return Advertisement.besideConsul(
                "dc1", TestMembers.server("me", "id-me").tags(), stage());
    }

    private Advertisement.PoolControl stage() {
        return new Advertisement.PoolControl() {
            @Override
            public List<Member> members() {
                return List.copyOf(members);
            }

            @Override
            public void setLanTags(Map<String, String> changed) {
                lanUpdates.add(changed);
            }

            @Override
            public void setWanPresence(boolean present) {
                wan.add(present);
            }
        };
    }

    private void memberJoins(Advertisement advertisement, Member member) {
        members.removeIf(known -> known.name().equals(member.name()));
        members.add(member);
        advertisement.member(new MemberEvent(MemberEvent.Kind.JOINED, member));
    }

    @Test
    void advertisesImmediatelyWithoutJoin() {
        Advertisement advertisement = advertisement(false);
        assertThat(advertisement.currentTags()).containsEntry("role", "consul").containsEntry("praetor", "1");
        memberJoins(advertisement, TestMembers.praetorServer("s2", "id-2"));
        memberJoins(advertisement, TestMembers.client("c1", "id-3"));
        assertThat(lanUpdates).isEmpty();
        assertThat(wan).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, 30, consul",
        "true, true, 29, praetor-reserved",
        "true, false, 600, praetor-reserved",
        "false, true, 600, praetor-reserved"
    })
    void ignoresAConsulServerOnlyAfterServingClientAgents(boolean cluster, boolean client, int seconds, String role) {
        Advertisement advertisement = advertisement(false);
        advertisement.setTag(RaftClusters.TAG, cluster ? "id" : "");
        if (client) {
            memberJoins(advertisement, TestMembers.client("web", "id-3"));
        }
        clock.advance(Duration.ofSeconds(seconds));

        memberJoins(advertisement, TestMembers.server("old", "id-4"));
        clock.advance(Duration.ofHours(1));
        memberJoins(advertisement, TestMembers.client("db", "id-5"));

        assertThat(advertisement.currentTags()).containsEntry("role", role);
        assertThat(wan).isEqualTo(role.equals("consul") ? List.of() : List.of(false));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void advertisesAgainOnceItLearnsThatItsClusterIsEstablished(boolean fromPeer) {
        Advertisement advertisement = advertisement(false);
        memberJoins(advertisement, TestMembers.server("old", "id-4"));

        if (fromPeer) {
            memberJoins(
                    advertisement,
                    TestMembers.with(
                            TestMembers.praetorServer("s2", "id-2"), EstablishedTag.TAG, EstablishedTag.VALUE));
        } else {
            advertisement.setTag(EstablishedTag.TAG, EstablishedTag.VALUE);
        }

        assertThat(lanUpdates.getLast()).containsEntry("role", "consul").containsKey(EstablishedTag.TAG);
        assertThat(PraetorTag.without(lanUpdates.getLast())).doesNotContainKey(EstablishedTag.TAG);
        assertThat(wan).containsExactly(false, true);
    }

    @Test
    void aStandbyBesideConsulWaitsForApproval() {
        Advertisement advertisement = standby();
        advertisement.onceAdvertised(() -> wan.add(true));
        memberJoins(advertisement, TestMembers.server("consul", "id-2"));
        advertisement.onJoinAttempted();
        assertThat(advertisement.currentTags()).containsEntry("role", "praetor-reserved");
        assertThat(wan).isEmpty();

        advertisement.approve();

        assertThat(advertisement.currentTags()).containsEntry("role", "consul");
        assertThat(wan).containsExactly(true);
    }

    @Test
    void aStandbyThatFindsNoLiveConsulServerNeedsNoApproval() {
        Advertisement advertisement = standby();
        memberJoins(advertisement, TestMembers.server("consul", "id-2").with(MemberStatus.FAILED));
        advertisement.onJoinAttempted();
        memberJoins(advertisement, TestMembers.server("consul", "id-2"));

        assertThat(lanUpdates)
                .singleElement()
                .satisfies(tags -> assertThat(tags).containsEntry("role", "consul"));
    }

    @Test
    void waitsForFirstJoin() {
        Advertisement advertisement = advertisement(true);
        assertThat(ServerMember.of(TestMembers.member("me", advertisement.currentTags())))
                .isNull();
        memberJoins(advertisement, TestMembers.praetorServer("s2", "id-2"));
        assertThat(lanUpdates).isEmpty();
        advertisement.onJoinAttempted();
        assertThat(lanUpdates)
                .singleElement()
                .satisfies(tags -> assertThat(tags).containsEntry("role", "consul"));
    }

    @Test
    void doesNotAdvertiseAlongsideAForeignServer() {
        Advertisement advertisement = advertisement(true);
        memberJoins(advertisement, TestMembers.server("consul", "id-2"));
        advertisement.onJoinAttempted();
        assertThat(lanUpdates).isEmpty();
        assertThat(wan).containsExactly(false);
    }

    @Test
    void withdrawsUntilForeignServerLeaves() {
        Advertisement advertisement = advertisement(false);
        Member foreign = TestMembers.server("consul", "id-2");
        memberJoins(advertisement, foreign);
        assertThat(lanUpdates).hasSize(1);
        assertThat(ServerMember.of(TestMembers.member("me", lanUpdates.getFirst())))
                .isNull();
        memberJoins(advertisement, foreign.with(MemberStatus.FAILED));
        assertThat(lanUpdates).hasSize(1);
        memberJoins(advertisement, foreign.with(MemberStatus.LEFT));
        assertThat(lanUpdates).hasSize(2);
        assertThat(lanUpdates.getLast()).containsEntry("role", "consul");
        assertThat(wan).containsExactly(false, true);
    }

    @Test
    void withdrawsForForeignServerInWanPool() {
        Advertisement advertisement = advertisement(false);
        memberJoins(
                advertisement,
                TestMembers.member(
                        "s2.dc1", TestMembers.praetorServer("s2", "id-2").tags()));
        assertThat(wan).isEmpty();
        Member foreign = TestMembers.member(
                "consul.dc1", TestMembers.server("consul", "id-3").tags());
        memberJoins(advertisement, foreign);
        assertThat(lanUpdates).hasSize(1);
        assertThat(wan).containsExactly(false);
        memberJoins(advertisement, foreign.with(MemberStatus.LEFT));
        assertThat(lanUpdates).hasSize(2);
        assertThat(wan).containsExactly(false, true);
    }

    @Test
    void serversOfOtherDatacentersAreNotForeign() {
        Advertisement advertisement = advertisement(false);
        memberJoins(advertisement, TestMembers.with(TestMembers.server("far", "id-2"), "dc", "dc2"));
        assertThat(lanUpdates).isEmpty();
        assertThat(wan).isEmpty();
    }

    @Test
    void clientsDoNotSeeThePraetorTag() {
        Map<String, String> tags = TestMembers.server("me", "id-me").tags();
        assertThat(PraetorTag.without(PraetorTag.addTo(tags))).isEqualTo(tags);
        assertThat(PraetorTag.without(tags)).isSameAs(tags);
    }
}
