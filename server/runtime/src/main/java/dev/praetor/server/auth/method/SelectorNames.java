package dev.praetor.server.auth.method;

import dev.praetor.model.filter.Selectors;
import dev.praetor.model.filter.Shape;
import dev.praetor.model.filter.Shapes;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The top-level fields that binding rule selectors can use, and their shapes, across all auth methods. Stateless. */
final class SelectorNames {

    static final String VALUE = "value";
    static final String LIST = "list";
    static final String SERVICE_ACCOUNT = "serviceaccount";
    static final String ENTITY_NAME = "entity_name";
    static final String ENTITY_ID = "entity_id";
    static final String ACCOUNT_ID = "account_id";
    static final String ENTITY_PATH = "entity_path";
    static final String ENTITY_TAGS = "entity_tags";

    private static final Map<String, Shape<?>> SHAPES = Map.of(
            VALUE,
            Shapes.map(Shapes.TEXT),
            LIST,
            Shapes.map(Shapes.list(Shapes.TEXT)),
            SERVICE_ACCOUNT,
            serviceAccount(),
            ENTITY_NAME,
            Shapes.TEXT,
            ENTITY_ID,
            Shapes.TEXT,
            ACCOUNT_ID,
            Shapes.TEXT,
            ENTITY_PATH,
            Shapes.TEXT,
            ENTITY_TAGS,
            Shapes.map(Shapes.TEXT));

    private SelectorNames() {}

    private static Shape<Map<String, String>> serviceAccount() {
        return Selectors.of(fields -> List.of("namespace", "name", "uid")
                .forEach(name -> fields.add(name, Shapes.TEXT, account -> account.get(name))));
    }

    /** Returns the selectors for identities with the same fields as the given one. */
    static Selectors<Identity> of(Identity identity) {
        Set<String> names = identity.selectable().keySet();
        return Selectors.of(fields -> {
            for (String name : names) {
                Shape<?> shape = SHAPES.get(name);
                if (shape != null) {
                    add(fields, name, shape);
                }
            }
        });
    }

    @SuppressWarnings("unchecked") // auth methods store values of these shapes under these names
    private static <V> void add(Selectors.Builder<Identity> selectors, String name, Shape<V> shape) {
        selectors.add(name, shape, identity -> (V) identity.selectable().get(name));
    }
}
