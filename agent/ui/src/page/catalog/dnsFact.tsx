import { Copy } from '../../part/Copy';
import type { Fact } from '../../part/FactRow';
import { settings } from '../../settings';
import { dnsName } from '../../text/dns';

/** The DNS name of a service or node, for a row of facts. */
export function dnsFact(kind: 'service' | 'node', name: string, datacenter: string): Fact {
    const host = dnsName(kind, name, datacenter, settings.dnsDomain);
    return [
        'DNS name',
        host && (
            <>
                <span class="mono">{host}</span>
                <Copy text={host} what="DNS name" />
            </>
        ),
    ];
}
