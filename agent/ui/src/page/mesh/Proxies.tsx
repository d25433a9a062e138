import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import type { ProxyStatus } from '../../api/mesh';
import { usePolled } from '../../api/usePolled';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Search } from '../../part/Search';
import { type State, Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useDatacenter, useParameter } from '../../route/router';
import { toRead } from '../../session/permissions';
import { settings } from '../../settings';
import { filterOf } from '../../text/match';
import { count } from '../../text/numbers';

const POLL_SECONDS = 2;
const MAX_SHOWN = 200;

/** Proxy states, the most urgent first. */
const STATES: Readonly<Record<string, readonly [State, string]>> = {
    rejected: ['critical', 'Rejected'],
    disconnected: ['down', 'Disconnected'],
    degraded: ['degraded', 'Degraded'],
    waiting: ['warning', 'Waiting'],
    syncing: ['unknown', 'Syncing'],
    synced: ['passing', 'Synced'],
};

const rank = (proxy: ProxyStatus) => Object.keys(STATES).indexOf(proxy.State);

/** The xDS status of the proxies that use the agent that serves the UI. */
export function Proxies({ service }: { service?: string }): JSX.Element {
    const isLocal = useDatacenter() === settings.datacenter;
    const path = withQuery('/v1/praetor/connect/proxies', { service });
    const { value, error } = usePolled<readonly ProxyStatus[]>(isLocal ? path : undefined, POLL_SECONDS);
    const matches = filterOf(useParameter('filter')[0]);
    const scope = (
        <p class="soft">
            Only proxies that use the agent serving this UI are listed. On other nodes, run{' '}
            <code>praetor connect proxies</code>.
        </p>
    );
    if (!isLocal || value?.length === 0) {
        return (
            <Empty title="No proxies on this agent" reads={isLocal ? [toRead('service', service)] : []}>
                {scope}
            </Empty>
        );
    }
    if (value === undefined) {
        return error ? <Problem error={error} /> : <Loading />;
    }
    const rows = value
        .filter((each) =>
            matches({ id: [each.ProxyID], service: [each.Service], node: [each.Node], state: [each.State] }),
        )
        .sort((a, b) => rank(a) - rank(b));
    return (
        <>
            <Search hint="by name, node:web1, state:rejected" shown={rows.length} total={value.length} />
            <ul class="card mesh-rows" aria-label="Proxies">
                {rows.length === 0 && <li class="soft">No matches</li>}
                {rows.slice(0, MAX_SHOWN).map((proxy, index) => (
                    <Row key={index} proxy={proxy} />
                ))}
                {rows.length > MAX_SHOWN && (
                    <li class="soft">{count(rows.length - MAX_SHOWN)} more. Search to narrow the list.</li>
                )}
            </ul>
            {scope}
        </>
    );
}

function Row({ proxy }: { proxy: ProxyStatus }): JSX.Element {
    const [health, label] = STATES[proxy.State] ?? ['unknown', proxy.State];
    const id = <Visible text={proxy.ProxyID} />;
    return (
        <li class="mesh-step">
            <Status health={health} label={label} />
            <div>
                <div class="row">
                    {proxy.Service === '' ? id : <Link to={pathOf('services', proxy.Service, 'topology')}>{id}</Link>}
                    <span class="soft text">
                        on {proxy.Node}
                        {proxy.EnvoyVersion && `, Envoy ${proxy.EnvoyVersion}`}
                    </span>
                </div>
                {proxy.Problems?.map((problem) => (
                    <p key={problem}>
                        <Visible text={problem} />
                    </p>
                ))}
            </div>
        </li>
    );
}
