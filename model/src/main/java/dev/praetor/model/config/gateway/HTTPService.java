package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;

/** A weighted destination of an HTTP route. */
@GoStruct("HTTPService")
public record HTTPService(String name, int weight, HTTPFilters filters, HTTPResponseFilters responseFilters) {}
