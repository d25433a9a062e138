package dev.praetor.cli.command.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import org.junit.jupiter.api.Test;

class RaftRecoverCommandTest {

    @Test
    void explainsAPlanInWhichEveryServerResponds() {
        try (FakeAgent agent = new FakeAgent()
                .respond("GET /v1/praetor/recover", """
                    {"Survivors": [{"Node": "s1", "ID": "1", "LastIndex": 9}, {"Node": "s2", "ID": "2", "LastIndex": 0}],
                     "Lost": []}
                    """)
                .respond("PUT /v1/praetor/recover", "{\"Leader\": \"s1\", \"Snapshot\": \"a.snap\"}")) {
            assertThat(agent.run("operator", "raft", "recover", "-yes").out())
                    .contains("Lost: none", "even if they were acknowledged", "Recovered.")
                    .doesNotContain("lost server");
        }
    }
}
