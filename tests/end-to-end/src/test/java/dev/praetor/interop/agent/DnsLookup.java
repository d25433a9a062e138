package dev.praetor.interop.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Queries an agent's DNS port on the loopback address. */
public record DnsLookup(int port) {

    /** Returns the sorted IPv4 addresses of a name, separated by spaces, or an error code such as {@code SERVFAIL}. */
    public String addresses(String name) throws IOException {
        return lookUp(name, Type.A, Record::rdataToString);
    }

    /** Like {@link #addresses}, for the {@code target:port} of each SRV record. */
    public String instances(String name) throws IOException {
        return lookUp(
                name, Type.SRV, record -> ((SRVRecord) record).getTarget() + ":" + ((SRVRecord) record).getPort());
    }

    private String lookUp(String name, int type, Function<Record, String> format) throws IOException {
        Message response = new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .send(Message.newQuery(Record.newRecord(Name.fromString(name + "."), type, DClass.IN)));
        if (response.getRcode() != Rcode.NOERROR) {
            return Rcode.string(response.getRcode());
        }
        return response.getSection(Section.ANSWER).stream().map(format).sorted().collect(Collectors.joining(" "));
    }
}
