package dev.praetor.spring;

import java.util.Set;

/** Recreates the objects that another framework builds from the environment. */
interface Refresh {

    /** Returns whether a refresh reads Spring's properties bean with this prefix, which must then be up to date. */
    boolean reads(String prefix);

    /** Called before a change modifies anything. */
    void prepare();

    /**
     * Recreates the objects, and returns once they exist.
     *
     * @param names the properties that have changed
     * @throws InvalidConfigException if that fails
     */
    void run(Set<String> names);
}
