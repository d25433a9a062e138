package com.example;

import io.smallrye.mutiny.Uni;
import io.smallrye.stork.Stork;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Reads its greeting from a key and discovers the service {@code payments}. */
@Path("/")
public class Orders {

    @ConfigProperty(name = "greeting.text")
    String greeting;

    @GET
    @Path("greeting")
    public String greeting() {
        return greeting;
    }

    @GET
    @Path("payments")
    public Uni<List<String>> payments() {
        return Stork.getInstance()
                .getService("payments")
                .getInstances()
                .map(found -> found.stream()
                        .map(each -> each.getHost() + ":" + each.getPort())
                        .toList());
    }
}
