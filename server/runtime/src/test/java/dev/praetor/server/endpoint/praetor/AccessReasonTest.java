package dev.praetor.server.endpoint.praetor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.rule.AccessExplanation;
import dev.praetor.model.acl.rule.Resource;
import org.junit.jupiter.api.Test;

class AccessReasonTest {

    @Test
    void saysThatALevelConcernsIntentions() {
        AccessExplanation denied = new AccessExplanation(false, "web", "a rule", "read", "another rule");

        assertThat(AccessReason.of(Resource.INTENTION, denied, false).sentence())
                .isEqualTo("A rule in policy web grants only read access to intentions.");
        assertThat(AccessReason.of(Resource.SERVICE, denied, false).sentence())
                .isEqualTo("A rule in policy web grants only read access.");
    }
}
