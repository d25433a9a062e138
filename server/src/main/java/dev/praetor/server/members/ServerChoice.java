package dev.praetor.server.members;

import dev.praetor.server.route.ServerClient;

/** Decides which server gets a client agent's RPCs. Thread-safe. */
public interface ServerChoice extends ServerClient.Destination, ServerRebalancer.Servers, ServerFailover {}
