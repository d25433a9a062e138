package dev.praetor.client.admin;

import dev.praetor.client.Event;
import dev.praetor.client.Events;
import dev.praetor.client.Watch;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.json.Fields;
import dev.praetor.client.watch.Permission;
import dev.praetor.client.watch.Visibility;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Implements {@link Events} on the HTTP API. Immutable. */
public record ClientEvents(Cluster cluster) implements Events {
    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    /** Twice what an agent keeps, so that failing over to another agent repeats no event. */
    private static final int MAX_REMEMBERED = 512;

    @Override
    public Event fire(String name, String payload) {
        Request fire = Request.put("/v1/event/fire/" + Request.segment(name), payload);
        return event(cluster.call(fire, RetryPolicy.NEVER).object());
    }

    private Request recent(String name) {
        if (!cluster.datacenter().isEmpty()) {
            throw new IllegalStateException("An agent receives only the events of its own datacenter, so the view for "
                    + cluster.datacenter() + " can only fire them.");
        }
        return Request.get("/v1/event/list").with("name", name);
    }

    private static Visibility visibility(String name) {
        return Visibility.whenEmpty(new Permission("event", name));
    }

    @Override
    public List<Event> list(String name) {
        return events(cluster.read(recent(name), visibility(name)));
    }

    @Override
    public Watch<List<Event>> listen(String name, Consumer<? super Event> listener) {
        Set<Event> seen = Collections.synchronizedSet(new LinkedHashSet<>(list(name)));
        return cluster.watch(recent(name), visibility(name), ClientEvents::events)
                .onChange(events -> {
                    for (Event event : events) {
                        if (seen.add(event)) {
                            deliver(listener, event);
                        }
                    }
                    while (seen.size() > MAX_REMEMBERED) {
                        seen.remove(seen.iterator().next());
                    }
                });
    }

    /** Logs a listener failure, so that the remaining events are still delivered. */
    private static void deliver(Consumer<? super Event> listener, Event event) {
        try {
            listener.accept(event);
        } catch (RuntimeException failure) {
            LOG.log(System.Logger.Level.WARNING, "an event listener failed", failure);
        }
    }

    private static List<Event> events(AgentResponse response) {
        return response.objects().stream().map(ClientEvents::event).toList();
    }

    private static Event event(Fields event) {
        byte[] payload = Base64.getDecoder().decode(event.text("Payload"));
        return new Event(event.text("ID"), event.text("Name"), new String(payload, StandardCharsets.UTF_8));
    }
}
