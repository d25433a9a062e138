package dev.praetor.envoy.type;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A protobuf enum type. Immutable. */
final class EnumType {

    private final String name;
    private final Map<String, Integer> numbers = new LinkedHashMap<>();
    private final Map<Integer, String> names = new HashMap<>();

    EnumType(String name, List<List<String>> lines) {
        this.name = name;
        for (List<String> words : lines) {
            int number = Integer.parseInt(words.get(0));
            numbers.put(words.get(1), number);
            names.putIfAbsent(number, words.get(1));
        }
    }

    int number(String constant) {
        Integer number = numbers.get(constant);
        if (number == null) {
            throw new EncodingException(
                    Scalars.describe(constant) + " is not a value of " + name + "; use one of " + numbers.keySet());
        }
        return number;
    }

    /** Returns the name of a constant, or its number if it has no name. */
    Object constant(int number) {
        String constant = names.get(number);
        return constant == null ? (Object) (long) number : constant;
    }
}
