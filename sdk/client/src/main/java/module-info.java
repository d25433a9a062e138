/** A client for the key/value store, service discovery, configuration and locks of a Praetor or Consul cluster. */
module dev.praetor.client {
    requires java.net.http;
    requires static org.jspecify;

    exports dev.praetor.client;
}
