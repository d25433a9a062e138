package dev.praetor.client.json;

/** Lets a list or object be given as a string that contains JSON, so that a single key can hold it. */
final class Composite {

    private Composite() {}

    static Object opened(Object tree, String place) {
        if (tree instanceof String text && (text.startsWith("{") || text.startsWith("["))) {
            try {
                Object opened = JsonText.read(text);
                return opened == null ? tree : opened;
            } catch (JsonException noJson) {
                throw place.isEmpty() ? noJson : new JsonException(place + ": " + noJson.getMessage());
            }
        }
        return tree;
    }

    /** Returns the path of a member, such as {@code pool.size}. */
    static String part(String place, String name) {
        return place.isEmpty() ? name : place + "." + name;
    }
}
