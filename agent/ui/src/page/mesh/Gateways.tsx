import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import type { Entry } from '../../api/gateways';
import { useLive } from '../../api/live';
import type { ServiceSummary } from '../../api/records';
import { usePolled } from '../../api/usePolled';
import { Empty, Loading, Problem } from '../../part/Problem';
import { pathOf } from '../../route/address';
import { useDatacenter } from '../../route/router';
import { toReadInstances } from '../../session/permissions';
import { PartialResults } from '../catalog/PartialResults';
import { nameOf, serviceRows } from '../catalog/serviceRows';
import { servicesPath } from '../catalog/useServices';
import { ServiceSummaryRow } from './ServiceSummaryRow';
import { GATEWAY_TABS } from './serviceTabs';

const POLL_SECONDS = 15;

/** The gateways that have instances or a config entry. */
export function Gateways(): JSX.Element {
    const dc = useDatacenter();
    const services = useLive<readonly ServiceSummary[] | null>(servicesPath(dc, 'Service.Kind matches "-gateway$"'));
    const entries = [
        usePolled<readonly Entry[]>(withQuery('/v1/config/api-gateway', { dc }), POLL_SECONDS),
        usePolled<readonly Entry[]>(withQuery('/v1/config/ingress-gateway', { dc }), POLL_SECONDS),
        usePolled<readonly Entry[]>(withQuery('/v1/config/terminating-gateway', { dc }), POLL_SECONDS),
    ];
    const error = services.error ?? entries.find((each) => each.error)?.error;
    if (error || services.value === undefined || entries.some((each) => each.value === undefined)) {
        return error ? <Problem error={error} /> : <Loading />;
    }
    const running = (services.value ?? []).filter(({ PeerName }) => !PeerName);
    const rows = serviceRows(running, running);
    const rowOf = (name: string, kind: string) => rows.find((row) => row.name === name && row.kind === kind);
    const gateways = [
        ...running,
        ...entries.flatMap((each) => each.value ?? []).filter(({ Name, Kind }) => !rowOf(Name, Kind)),
    ].sort((a, b) => a.Name.localeCompare(b.Name));
    if (gateways.length === 0) {
        return (
            <Empty title="No gateways" reads={toReadInstances()}>
                Start one with <code>praetor connect envoy -gateway KIND -register</code>.
            </Empty>
        );
    }
    return (
        <>
            {services.isFiltered && <PartialResults what="gateways" />}
            <ul class="card mesh-rows" aria-label="Gateways">
                {gateways.map(({ Name, Kind = '' }) => (
                    <ServiceSummaryRow
                        key={`${Kind} ${Name}`}
                        name={Name}
                        row={rowOf(Name, Kind)}
                        instances={rowOf(Name, Kind)?.instances ?? 0}
                        to={pathOf(
                            'services',
                            Name,
                            GATEWAY_TABS.find(({ kind }) => kind === Kind)?.path ?? 'instances',
                        )}
                    >
                        <span class="tag push">{nameOf(Kind)}</span>
                    </ServiceSummaryRow>
                ))}
            </ul>
        </>
    );
}
