package dev.praetor.gossip;

/**
 * A user event, which is broadcast to all members.
 *
 * @param time the unsigned Lamport time of the event
 * @param coalesce whether a newer event with the same name supersedes this one
 */
public record UserEvent(String name, byte[] payload, long time, boolean coalesce) {}
