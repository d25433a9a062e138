package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.jraft.rpc.RaftMessage;

/**
 * A request or response.
 *
 * @param response true for a response
 * @param kind the request type, repeated in the response
 * @param id chosen by the sender of the request and echoed in the response
 * @param payload protobuf bytes; not copied
 */
record Frame(boolean response, RaftMessage kind, long id, byte[] payload) {}
