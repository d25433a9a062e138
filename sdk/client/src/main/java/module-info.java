/** A client for the key/value store, service discovery, configuration and locks of a Praetor or Consul cluster. */
module dev.praetor.client {
    requires java.net.http;
    requires static org.jspecify;

    exports dev.praetor.client;

    uses dev.praetor.client.PraetorClient.Builder;

    provides dev.praetor.client.PraetorClient.Builder with
            dev.praetor.client.core.ClientBuilder;
}
