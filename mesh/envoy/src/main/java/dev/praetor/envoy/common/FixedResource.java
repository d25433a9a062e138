package dev.praetor.envoy.common;

import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.UserJson;

/** A resource that depends on no input, such as one that the user wrote as JSON in an escape hatch. */
public record FixedResource(ResourceType type, Message message) implements ResourceKey {

    /**
     * Parses a listener or cluster.
     *
     * @param setting the name of the escape hatch, for errors
     * @throws EncodingException if the JSON is invalid
     * @throws UnavailableException if the resource has no name
     */
    public static FixedResource parse(ResourceType type, String setting, String json) {
        FixedResource resource = new FixedResource(type, UserJson.parse(setting, json, type.messageType()));
        if (resource.name().isEmpty()) {
            throw UnavailableException.failed("invalid " + setting + ": the field \"name\" is required");
        }
        return resource;
    }

    @Override
    public String name() {
        return message.string(type.nameField());
    }

    @Override
    public Resource compute(Reader reader) {
        return Resource.of(this, message);
    }
}
