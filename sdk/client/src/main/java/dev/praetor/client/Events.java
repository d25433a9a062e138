package dev.praetor.client;

import java.util.List;
import java.util.function.Consumer;

/**
 * User events, which gossip broadcasts to the agents of a datacenter.
 *
 * {@snippet lang = java :
 * Watch<List<Event>> deploys = client.events().listen("deploy", event -> System.out.println(event.payload()));
 * client.events().fire("deploy", "1.4.2");
 * }
 *
 * <p>Delivery is best effort and unordered. Use keys for anything that must not be lost. Thread-safe.
 */
public interface Events {
    /**
     * Broadcasts an event.
     *
     * @param name the event name, such as {@code deploy}
     * @param payload a short payload; by default, name and payload are limited to about 500 bytes
     * @return the event
     */
    Event fire(String name, String payload);

    /**
     * Returns the events that the agent remembers. It keeps the last 256 of all names.
     *
     * @param name the event name, such as {@code deploy}
     * @return the events, newest last
     */
    List<Event> list(String name);

    /**
     * Calls a listener once for each event that the agent receives after this method returns.
     *
     * @param name the event name, such as {@code deploy}
     * @param listener the listener; it should not block
     * @return the underlying watch of {@link #list}; close it to stop listening
     */
    Watch<List<Event>> listen(String name, Consumer<? super Event> listener);
}
