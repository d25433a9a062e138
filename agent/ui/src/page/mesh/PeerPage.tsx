import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import type { Peering } from '../../api/peering';
import type { ServiceSummary } from '../../api/records';
import { DeleteButton } from '../../part/DeleteButton';
import { FactRow } from '../../part/FactRow';
import { Page } from '../../part/Page';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Tabs } from '../../part/Tabs';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useAddress } from '../../route/router';
import { clockTime } from '../../text/time';
import { PartialResults } from '../catalog/PartialResults';
import { servicePath, serviceRows } from '../catalog/serviceRows';
import { PeerStatus, stateHint, usePeerings } from './peerings';
import { ServiceSummaryRow } from './ServiceSummaryRow';

const PARENT = { to: 'peers', name: 'Peers' };
const IMPORTED = { path: 'imported-services', name: 'Imported services' };
const EXPORTED = { path: 'exported-services', name: 'Exported services' };

const WARNING = 'Both clusters lose the services that they import from each other. Reconnecting needs a new token.';

export function PeerPage(): JSX.Element {
    const [, name = '', tab] = useAddress().segments;
    const { peers, placeholder } = usePeerings();
    const peer = peers.find(({ Name }) => Name === name);
    if (peer === undefined) {
        return (
            <Page title={name} parent={PARENT}>
                {placeholder ?? <Empty title="Peer not found" />}
            </Page>
        );
    }
    const heartbeat = peer.StreamStatus.LastHeartbeat;
    const hint = stateHint(peer);
    return (
        <Page
            title={name}
            parent={PARENT}
            beside={<PeerStatus peer={peer} />}
            actions={
                <DeleteButton
                    what="peer"
                    name={name}
                    path={`/v1/peering/${encodeURIComponent(name)}`}
                    back="peers"
                    resource="peering"
                    warning={async () => WARNING}
                />
            }
        >
            {hint && <p>{hint}</p>}
            <FactRow
                facts={[
                    ['Datacenter', peer.Remote?.Datacenter || undefined],
                    ['Server addresses', peer.PeerServerAddresses?.join(', ')],
                    ['Last heartbeat', heartbeat ? clockTime(heartbeat) : undefined],
                ]}
            />
            <Tabs
                base={pathOf('peers', name)}
                tabs={[IMPORTED, EXPORTED]}
                current={tab === EXPORTED.path ? tab : IMPORTED.path}
            />
            {tab === EXPORTED.path ? <Exported peer={peer} /> : <Imported peer={name} />}
        </Page>
    );
}

function Imported({ peer }: { peer: string }): JSX.Element {
    const { value, error, isFiltered } = useLive<readonly ServiceSummary[] | null>(
        withQuery('/v1/internal/ui/services', { peer, instances: true }),
    );
    if (value === undefined || error) {
        return error ? <Problem error={error} /> : <Loading />;
    }
    const services = serviceRows(value ?? [], value ?? []).filter((row) => row.isListed);
    return (
        <>
            {isFiltered && <PartialResults what="services" />}
            <ul class="card mesh-rows" aria-label={IMPORTED.name}>
                {services.length === 0 && <li class="soft">No services are imported from this peer.</li>}
                {services.map((each) => (
                    <ServiceSummaryRow
                        key={each.key}
                        name={each.name}
                        row={each}
                        instances={each.instances}
                        to={servicePath(each)}
                    />
                ))}
            </ul>
        </>
    );
}

function Exported({ peer }: { peer: Peering }): JSX.Element {
    const names = peer.StreamStatus.ExportedServices ?? [];
    return (
        <ul class="card mesh-rows" aria-label={EXPORTED.name}>
            {names.length === 0 && (
                <li class="soft">
                    No services are being sent to this peer. An active peer receives those in the{' '}
                    <code>exported-services</code> config entry.
                </li>
            )}
            {names.map((name) => (
                <li key={name}>
                    <Link to={pathOf('services', name)}>
                        <Visible text={name} />
                    </Link>
                </li>
            ))}
        </ul>
    );
}
