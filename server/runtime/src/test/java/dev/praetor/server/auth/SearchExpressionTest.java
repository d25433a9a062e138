package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.search.SearchMatch;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.PraetorMethods;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SearchExpressionTest {

    private final AclServer acl = new AclServer();

    @AfterEach
    void close() {
        acl.close();
    }

    @Test
    void matchesOnlyReadableKeys() {
        String token = acl.secret("key_prefix 'app/' { policy = 'read' }");
        acl.asRoot(KvMethods.APPLY, "'Op': 'set', 'DirEnt': {'Key': 'app/size'}");
        acl.asRoot(KvMethods.APPLY, "'Op': 'set', 'DirEnt': {'Key': 'secret/size'}");
        assertThat(acl.call(PraetorMethods.SEARCH, token, "'Text': '/s.ze$/', 'Limit': 9")
                        .answer()
                        .matches())
                .extracting(SearchMatch::name)
                .containsExactly("app/size");
    }

    @Test
    void rejectsALargeExpression() {
        assertThatThrownBy(() -> acl.asRoot(PraetorMethods.SEARCH, "'Text': '/a{500}/', 'Limit': 9"))
                .hasMessageContaining("is too large");
    }
}
