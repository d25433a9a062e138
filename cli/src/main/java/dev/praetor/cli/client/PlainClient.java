package dev.praetor.cli.client;

import dev.praetor.base.proxy.ProxySettings;
import java.util.List;
import java.util.Map;

/** Creates clients for HTTP servers other than an agent. They send no credentials and use no proxy. */
public final class PlainClient {

    private PlainClient() {}

    public static ConsulClient of(String hostAndPort) throws ClientException {
        ClientTls tls = new TlsSettings("", "", "", "", "", true).load();
        Address address = Address.parse("http://" + hostAndPort, false);
        return new ConsulClient(List.of(address), tls, ProxySettings.NONE, Map.of());
    }
}
