package dev.praetor.client;

/**
 * A user event.
 *
 * {@snippet lang = java :
 * for (Event event : client.events().list("deploy")) {
 *     System.out.println(event.id() + ": " + event.payload());
 * }
 * }
 *
 * @param id the unique ID
 * @param name the event name
 * @param payload the payload, decoded as UTF-8; may be empty
 */
public record Event(String id, String name, String payload) {}
