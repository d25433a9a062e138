package dev.praetor.model.request;

/** A write request addressed to a datacenter. */
public interface AddressedWrite {

    /** Returns the datacenter; empty for that of the receiving server. */
    String datacenter();

    /** Returns the part that carries the token. */
    WriteRequest writeRequest();
}
