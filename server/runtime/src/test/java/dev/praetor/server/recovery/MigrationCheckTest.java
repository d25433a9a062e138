package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.MismatchTag;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.doctor.Advice;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Situation;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.ServerRegistrations;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.model.migration.TakeoverCheck;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MigrationCheckTest {
    private static final Advice ADVICE = new Advice(new Situation(Set.of(), Set.of()));
    private static final Map<String, String> SERVER = Map.of("role", "consul");

    @Test
    void namesConsulsServersUntilTheyHaveLeft() {
        List<Member> members = new ArrayList<>(List.of(
                member("p1", PraetorTag.addTo(SERVER), MemberStatus.ALIVE),
                member("web1", Map.of("role", "node"), MemberStatus.ALIVE),
                member("c1", SERVER, MemberStatus.LEFT)));
        assertThat(check(in("active"), members)).isEmpty();

        members.add(member("c3", SERVER, MemberStatus.FAILED));
        members.add(member("c2", SERVER, MemberStatus.ALIVE));
        assertThat(check(in("active"), members).orElseThrow().message()).endsWith(": c2, c3");
        assertThat(check(null, members)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"standby, warn", "sealing, fail", "unsealing, fail", "conflict, fail"})
    void neverAdvisesRetiringServersThatAreStillNeeded(String phase, String level) {
        Finding finding = check(in(phase), List.of(member("c1", SERVER, MemberStatus.ALIVE)))
                .orElseThrow();

        assertThat(finding.level()).isEqualTo(level);
        assertThat(finding.fix()).doesNotContain("leave");
        assertThat(finding.fix().contains("migrate resolve")).isEqualTo(level.equals("fail"));
    }

    @Test
    void namesWhatIsRegisteredOnTheServersToRetire() {
        Finding finding = MigrationCheck.of(
                        in("active"),
                        List.of(member("c1", SERVER, MemberStatus.ALIVE)),
                        server -> new ServerRegistrations(server, List.of("service nomad")))
                .map(ADVICE::finding)
                .orElseThrow();

        assertThat(finding.message()).endsWith("c1 (service nomad)");
        assertThat(finding.fix()).startsWith("Before you retire a server, move");
    }

    @Test
    void namesAStandbyThatStoppedBecauseOfASettingUntilTheTakeover() {
        List<Member> members = List.of(
                member("p2", PraetorTag.addTo(Map.of(MismatchTag.TAG, "acl.default_policy")), MemberStatus.LEFT));

        Finding finding = check(in("standby"), members).orElseThrow();

        assertThat(finding.level()).isEqualTo("fail");
        assertThat(finding.message()).contains("p2", "acl.default_policy");
        assertThat(check(in("active"), members)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"pending, false", "equal, false", "different, true", "unchecked, true"})
    void reportsAFailedFinalCheck(String result, boolean reported) {
        var check = new TakeoverCheck(result, "the reason", "p1", "final.snap");

        assertThat(MigrationCheck.ofFinalCheck(
                        new StoredMigration(in("active").progress().withCheck(check), 0))
                        .map(ADVICE::finding)
                        .stream())
                .hasSize(reported ? 1 : 0)
                .allSatisfy(finding -> assertThat(finding.message()).contains("the reason", "final.snap on p1"));
    }

    private static Optional<Finding> check(@Nullable StoredMigration migration, List<Member> members) {
        return MigrationCheck.of(migration, members, server -> new ServerRegistrations(server, List.of()))
                .map(ADVICE::finding);
    }

    private static StoredMigration in(String phase) {
        return new StoredMigration(new MigrationRecord(phase, 0, 0, 0, List.of()), 0);
    }

    private static Member member(String name, Map<String, String> tags, MemberStatus status) {
        return new Member(
                name,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 8301),
                tags,
                status,
                new Member.Versions(1, 5, 2, 2, 5, 4));
    }
}
