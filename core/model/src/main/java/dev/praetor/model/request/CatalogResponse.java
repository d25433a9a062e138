package dev.praetor.model.request;

/** A frequently requested response whose encoding stays the same until the catalog changes. */
public interface CatalogResponse extends OrderedResponse {}
