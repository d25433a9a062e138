package dev.praetor.spring;

/**
 * Names the properties that a listener of {@link ConfigChangedEvent} applies while the application runs. Declare it as a
 * bean, so that the starter does not report that these properties need a restart.
 *
 * {@snippet lang = java :
 * @Bean
 * LiveProperties poolSize() {
 *     return name -> name.equals("pool.max-size");
 * }
 * }
 */
@FunctionalInterface
public interface LiveProperties {

    /**
     * Returns whether a changed property takes effect without a restart. Called after the event's listeners have run.
     *
     * @param name one of {@link ConfigChangedEvent#names()}
     * @return whether the application uses the new value
     */
    boolean isLive(String name);
}
