package dev.praetor.agent.http.handler.leaf;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.request.QueryOptions;

/** Issues and caches the leaf certificates of services. Thread-safe. */
@FunctionalInterface
public interface LeafCertificates {

    /** Reads a certificate that is signed in the given datacenter, as a blocking query on its modify index. */
    Reply<IssuedCert> read(String datacenter, String service, QueryOptions options);
}
