import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import type { Instance, ProxyConfig } from '../../api/records';
import { Pairs } from '../../part/Pairs';
import { Empty, Loading, Problem } from '../../part/Problem';
import { useDatacenter } from '../../route/router';
import { toRead } from '../../session/permissions';
import { placeOf } from '../../text/place';
import { quote } from '../../text/serverFilter';

/** The upstreams of an instance's sidecar, with their local addresses. */
export function Upstreams({ instance }: { instance: Instance }): JSX.Element {
    const entries = ({ Upstreams = [] }: ProxyConfig) =>
        Upstreams.map(
            (each): Entry => [
                each.DestinationName +
                    (each.DestinationType === 'prepared_query' ? ' (prepared query)' : '') +
                    (each.Datacenter ? ` in ${each.Datacenter}` : ''),
                each.LocalBindSocketPath ||
                    (each.LocalBindPort
                        ? placeOf(each.LocalBindAddress || '127.0.0.1', each.LocalBindPort)
                        : 'No local listener'),
            ],
        );
    return <SidecarPairs instance={instance} what="upstreams" entries={entries} />;
}

/** The paths that an instance's sidecar serves without mutual TLS. */
export function ExposedPaths({ instance }: { instance: Instance }): JSX.Element {
    const entries = ({ Expose }: ProxyConfig) =>
        (Expose?.Paths ?? []).map(
            (each): Entry => [`Port ${each.ListenerPort}`, `${each.Path} on local port ${each.LocalPathPort}`],
        );
    return <SidecarPairs instance={instance} what="exposed paths" entries={entries} />;
}

type Entry = readonly [string, string];

interface SidecarPairsProps {
    readonly instance: Instance;
    readonly what: string;
    readonly entries: (proxy: ProxyConfig) => readonly Entry[];
}

function SidecarPairs({ instance: { Node, Service }, what, entries }: SidecarPairsProps): JSX.Element {
    const isProxy = Service.Kind === 'connect-proxy';
    const path = withQuery(`/v1/health/connect/${encodeURIComponent(Service.Service)}`, {
        dc: useDatacenter(),
        filter: `Node.Node == ${quote(Node.Node)} and Service.Proxy.DestinationServiceID == ${quote(Service.ID)}`,
    });
    const { value, error } = useLive<readonly Instance[]>(isProxy ? undefined : path);
    const proxy = (isProxy ? Service : value?.[0]?.Service)?.Proxy;
    if (proxy) {
        return <Pairs what={what} pairs={Object.fromEntries(entries(proxy))} />;
    }
    if (error) {
        return <Problem error={error} />;
    }
    return value ? (
        <Empty
            title="This instance has no sidecar proxy"
            reads={[toRead('service', `${Service.Service}-sidecar-proxy`)]}
        />
    ) : (
        <Loading />
    );
}
