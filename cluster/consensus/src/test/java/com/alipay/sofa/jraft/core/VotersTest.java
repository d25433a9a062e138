package com.alipay.sofa.jraft.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.Ballot;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class VotersTest {

    private static Configuration list(String... ids) {
        return new Configuration(peers(ids));
    }

    private static List<PeerId> peers(String... ids) {
        return Stream.of(ids).map(id -> new PeerId(id, 1)).toList();
    }

    private static boolean isMajority(Voters voters, String... ids) {
        Ballot ballot = voters.ballot();
        peers(ids).forEach(ballot::grant);
        return ballot.isGranted();
    }

    @Test
    void needsAMajority() {
        Voters voters = new Voters(new ConfigurationEntry(new LogId(), list("a", "b", "c"), new Configuration()));
        assertThat(voters.all()).containsExactlyInAnyOrderElementsOf(peers("a", "b", "c"));
        assertThat(isMajority(voters, "a")).isFalse();
        assertThat(isMajority(voters, "a", "c")).isTrue();
    }

    @Test
    void jointConsensusNeedsBothMajorities() {
        Voters voters = new Voters(new ConfigurationEntry(new LogId(), list("a"), list("a", "b", "c")));
        assertThat(voters.all()).containsExactlyInAnyOrderElementsOf(peers("a", "b", "c"));
        assertThat(isMajority(voters, "a")).isFalse();
        assertThat(isMajority(voters, "b", "c")).isFalse();
        assertThat(isMajority(voters, "a", "b")).isTrue();
    }
}
