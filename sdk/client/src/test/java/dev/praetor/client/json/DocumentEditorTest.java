package dev.praetor.client.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import dev.praetor.client.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DocumentEditorTest {

    record Pool(int maxSize, double loadFactor, Duration timeout, Optional<String> poolName) {}

    record App(boolean darkMode, Pool pool) {}

    record Host(String hostName, int port) {}

    record Hosts(List<Host> hosts, Map<String, Host> zones, List<String> tags) {}

    record Backend(int weight, String role, String name) {}

    record Backends(List<Backend> all) {}

    private static final String YAML = """
        ---
        # Shared settings
        name: shop  # shown in the title
        empty:
        note: |
          one
          two

        hosts:
        - host_name: a
          ports: [x, 'y z', {k: v}]
        # the spare
        -
          host_name: b
        - - deep
          -
        pool:   # tuned
            idle: {}
            tags:
              - "q"
        # end
        """;

    private static <T> String edit(String stored, Class<T> type, UnaryOperator<T> change) {
        Key<T> key = Key.json("k", type);
        T value = change.apply(key.decode(stored.getBytes(UTF_8)));
        byte[] edited = key.edit(stored.getBytes(UTF_8), value);
        String text = new String(edited, UTF_8);
        assertThat(key.decode(edited)).as(text).isEqualTo(value);
        return text;
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static App withSize(App app) {
        return new App(app.darkMode, new Pool(8, app.pool.loadFactor, app.pool.timeout, app.pool.poolName));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'dark_mode':true,'pool':{'max-size':4,'x':[1e3,-0,0.0000001,null]},'beta':'\\u00e9\\/'}",
                " {\n  'POOL' : { 'timeout': '90s', 'load_factor': 1.50, 'MaxSize': 4.0, 'pool_name': null }\n}\n",
                "{'pool':{'max_size':'4','load_factor':1}}",
                "{'pool':'{\\'max_size\\':4,\\'x\\':1}'}",
                "# top\r\npool:\r\n  max_size: 4 # why\r\n  x: 007\r\nbeta: yes\r\n",
                "\uFEFFpool: {max_size: 4 , x: 1}"
            })
    void changesOnlyTheChangedValue(String stored) {
        assertThat(edit(json(stored), App.class, DocumentEditorTest::withSize))
                .isEqualTo(json(stored).replace('4', '8'));
    }

    @Test
    void addsAndRemovesFieldsInTheStoredStyle() {
        Pool pool = new Pool(0, 2.5, null, Optional.of("main"));
        assertThat(edit(json("{'timeout':'1s','load_factor':1.00,'x':1}"), Pool.class, old -> pool))
                .isEqualTo(json("{'load_factor':2.50,'x':1,'pool_name':'main'}"));
        assertThat(edit("timeout: 1s\n# load\nload-factor: 1 # high\n", Pool.class, old -> pool))
                .isEqualTo("# load\nload-factor: 2.5 # high\npool-name: main\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\uFEFF{'load_factor':1%s}", "\uFEFF{'load_factor':1%s\r\n}\r\n"})
    void jsonWithAByteOrderMarkStaysJson(String document) {
        Pool pool = new Pool(0, 1, null, Optional.of("main"));
        assertThat(edit(json(document.formatted("")), Pool.class, old -> pool))
                .isEqualTo(json(document.formatted(",'pool_name':'main'")));
    }

    @Test
    void unknownFieldsMoveWithTheirElements() {
        String stored = json(
                "{'hosts':[{'host_name':'a','port':1,'x':'A'},{'host_name':'b','port':1,'x':'B'},{'host_name':'c','port':1,'x':'C'}]}");
        List<Host> hosts = List.of(new Host("c", 2), new Host("b", 1), new Host("d", 3));
        assertThat(edit(stored, Hosts.class, old -> new Hosts(hosts, old.zones, old.tags)))
                .isEqualTo(
                        json(
                                "{'hosts':[{'host_name':'c','port':2,'x':'C'},{'host_name':'b','port':1,'x':'B'},{'host_name':'d','port':3}]}"));
    }

    @Test
    void elementsThatSwapValuesKeepTheirOwnUnknownFields() {
        String document = json(
                "{'all':[{'name':'blue','weight':%d,'role':'%s','ip':'B'},{'name':'green','weight':%d,'role':'%s','ip':'G'}]}");
        Backends swapped = new Backends(List.of(new Backend(0, "idle", "blue"), new Backend(9, "live", "green")));
        assertThat(edit(document.formatted(9, "live", 0, "idle"), Backends.class, old -> swapped))
                .isEqualTo(document.formatted(0, "idle", 9, "live"));
    }

    record User(String id, String role) {}

    record Team(List<User> users) {}

    @Test
    void anElementWithAnotherIdInheritsNothing() {
        String stored = json("{'users':[{'id':'u1','role':'dev','admin':true},{'id':'u2','role':'ops','x':1}]}");
        Team replaced = new Team(List.of(new User("u3", "dev"), new User("u2", "qa")));
        assertThat(edit(stored, Team.class, old -> replaced))
                .isEqualTo(json("{'users':[{'id':'u3','role':'dev'},{'id':'u2','role':'qa','x':1}]}"));
    }

    @Test
    void aPossibleReplacementFailsOnlyIfUnknownFieldsAreAtStake() {
        UnaryOperator<Hosts> replace = old -> new Hosts(List.of(new Host("b", 1)), old.zones, old.tags);
        assertThatThrownBy(() -> edit(json("{'hosts':[{'host_name':'a','port':1,'x':'A'}]}"), Hosts.class, replace))
                .hasMessageContaining("cannot tell whether element 0 of the list \"hosts\" edits or replaces");
        assertThat(edit(json("{'hosts':[{'host_name':'a','port':1}]}"), Hosts.class, replace))
                .isEqualTo(json("{'hosts':[{'host_name':'b','port':1}]}"));
    }

    @Test
    void mapsLoseOnlyTheRemovedEntries() {
        String stored = json("{'zones':{'a':{'PORT':1,'x':1},'b':{},'c':null},'tags':'p, q'}");
        Hosts changed = new Hosts(List.of(), Map.of("a", new Host(null, 2)), List.of("q", "r"));
        assertThat(edit(stored, Hosts.class, old -> changed))
                .isEqualTo(json("{'zones':{'a':{'PORT':2,'x':1},'c':null},'tags':'q, r'}"));
    }

    @Test
    void randomEditsReadBack() {
        Random random = new Random(Seed.VALUE);
        List<String> documents = List.of(YAML, YAML.replace("\n", "\r\n"), JsonText.write(YamlParser.read(YAML)));
        for (int round = 0; round < 600; round++) {
            String text = documents.get(round % documents.size());
            for (int step = 0; step < 3; step++) {
                text = edit(text, Map.class, tree -> (Map<?, ?>) changeMembers(tree, random));
            }
        }
    }

    private static Object change(Object tree, Random random) {
        Object[] values = {
            null, "", "word", "a: #b\n", "null", "5s", List.of(), Map.of(), List.of("x"), Map.of("k", "v")
        };
        return random.nextInt(8) == 0 ? values[random.nextInt(values.length)] : changeMembers(tree, random);
    }

    private static Object changeMembers(Object tree, Random random) {
        if (tree instanceof Map<?, ?> map) {
            Map<Object, Object> changed = new LinkedHashMap<>(map);
            changed.put("new" + random.nextInt(3), "x");
            changed.keySet().removeIf(key -> random.nextInt(5) == 0);
            changed.replaceAll((key, value) -> change(value, random));
            return changed;
        }
        if (tree instanceof List<?> list) {
            List<Object> changed = new ArrayList<>(list);
            changed.add("x");
            changed.removeIf(element -> random.nextInt(4) == 0);
            changed.replaceAll(element -> change(element, random));
            Collections.shuffle(changed, random);
            return changed;
        }
        return tree;
    }
}
