package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.txn.TxnReadResponse;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.kv.KeyReads;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Transactions return only readable results, up to a size limit. */
class TransactionResultsTest {

    private static final String TOO_LARGE = "Transaction results exceed the limit of ";

    private final AclServer acl = new AclServer();

    @AfterEach
    void close() {
        acl.close();
    }

    @Test
    void getTreeReturnsExactlyTheReadableKeys() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        TreeSet<String> keys = new TreeSet<>();
        for (int count = 0; count < 60; count++) {
            keys.add("a" + name(random));
        }
        keys.forEach(key -> acl.txn(AclServer.ROOT, key("set", key)));
        for (int round = 0; round < 40; round++) {
            StringBuilder rules = new StringBuilder();
            for (int count = 0; count < 6; count++) {
                rules.append("%s 'a%s' { policy = '%s' }\n"
                        .formatted(
                                random.nextBoolean() ? "key" : "key_prefix",
                                name(random),
                                random.nextInt(3) == 0 ? "deny" : "read"));
            }
            String secret = acl.secret(rules.toString());
            Permissions permissions = new StateTokenResolver(acl::state, acl.server.clock, "dc1", false).of(secret);
            String prefix = "a" + name(random);
            List<String> stored =
                    keys.stream().filter(key -> key.startsWith(prefix)).toList();
            List<String> readable = stored.stream()
                    .filter(key -> permissions.allows(Resource.KEY, Access.READ, key))
                    .toList();

            TxnReadResponse read = acl.call(TxnMethods.READ, secret, operations(1, key("get-tree", prefix)));

            assertThat(names(read.response())).as("seed %d", seed).isEqualTo(readable);
            assertThat(read.meta().resultsFilteredByAcls())
                    .as("seed %d", seed)
                    .isEqualTo(readable.size() < stored.size());
        }
    }

    @Test
    void getTreeSeesOnlyEarlierOperations() {
        TxnResponse response = acl.txn(
                AclServer.ROOT,
                key("set", "k/1"),
                key("get-tree", "k"),
                key("delete", "k/1"),
                key("set", "k/2"),
                key("get-tree", "k"));
        assertThat(names(response)).containsExactly("k/1", "k/1", "k/2", "k/2");
    }

    @Test
    void rejectsOversizedResultsBeforeAnythingIsWritten() {
        storeLargeValues();
        String reads = operations(127, key("get-tree", "large"));
        assertThat(acl.start(TxnMethods.READ, AclServer.ROOT, reads).error()).startsWith(TOO_LARGE);
        assertThat(acl.start(TxnMethods.APPLY, AclServer.ROOT, reads.replace("[", "[" + key("set", "new") + ","))
                        .error())
                .startsWith(TOO_LARGE);
        assertThat(KeyReads.get(acl.state(), Bytes.of("new"))).isNull();
    }

    @Test
    void hiddenResultsDoNotCountTowardTheLimit() {
        storeLargeValues();
        String reads = operations(128, key("get-tree", "large"));
        TxnReadResponse anonymous = acl.call(TxnMethods.READ, "", reads);
        assertThat(anonymous.response().results()).isEmpty();
        assertThat(anonymous.meta().resultsFilteredByAcls()).isFalse();
        assertThat(acl.call(TxnMethods.APPLY, "", reads).results()).isEmpty();
    }

    private void storeLargeValues() {
        for (int number = 0; number < 4; number++) {
            acl.asRoot(
                    KvMethods.APPLY,
                    "'Op': 'set', 'DirEnt': {'Key': 'large/" + number + "', 'Value': '" + "A".repeat(400_000) + "'}");
        }
    }

    private static List<String> names(TxnResponse response) {
        return response.results().stream()
                .map(result -> result.kv().key().utf8())
                .toList();
    }

    private static String name(Random random) {
        return random.ints(random.nextInt(4), 'a', 'd')
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    private static String operations(int count, String operation) {
        return "'Ops': [" + String.join(",", Collections.nCopies(count, operation)) + "]";
    }

    private static String key(String verb, String key) {
        return "{'KV': {'Verb': '" + verb + "', 'DirEnt': {'Key': '" + key + "'}}}";
    }
}
