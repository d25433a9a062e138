package dev.praetor.model.request;

/** A read request addressed to a datacenter. */
public interface AddressedRead {

    /** Returns the datacenter; empty for that of the receiving server. */
    String datacenter();

    /** Returns the token and consistency options. */
    QueryOptions options();
}
