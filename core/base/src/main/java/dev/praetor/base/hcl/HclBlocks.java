package dev.praetor.base.hcl;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The value of an object or a block: all objects with the same key, usually one. It is a separate type because Consul's
 * errors name it differently from a bracketed list.
 */
public final class HclBlocks extends AbstractList<Map<String, Object>> {

    private final List<Map<String, Object>> objects = new ArrayList<>();

    HclBlocks() {}

    @Override
    public Map<String, Object> get(int index) {
        return objects.get(index);
    }

    @Override
    public int size() {
        return objects.size();
    }

    void append(Map<String, Object> object) {
        objects.add(object);
    }
}
