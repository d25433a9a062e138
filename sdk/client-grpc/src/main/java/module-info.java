/** Service discovery for gRPC channels through a Praetor or Consul cluster. */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"}) // gRPC has no module descriptor.
module dev.praetor.client.grpc {
    requires transitive dev.praetor.client;
    requires transitive io.grpc;
    requires static transitive org.jspecify;

    exports dev.praetor.client.grpc;
}
