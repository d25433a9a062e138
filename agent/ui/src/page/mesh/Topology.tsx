import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import type { Action, Neighbor, Topology as Response } from '../../api/mesh';
import { Loading, Problem } from '../../part/Problem';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { count } from '../../text/numbers';
import { hasListeners } from '../catalog/instanceRows';
import { PartialResults } from '../catalog/PartialResults';
import type { ServiceRow } from '../catalog/serviceRows';
import { useServiceRows } from '../catalog/useServices';
import { checkPath } from './CheckConnection';
import { Decision } from './Decision';
import './Topology.css';

/** The number of neighbors on each side before “Show more”, and the number that each click adds. */
const FIRST_NEIGHBORS = 7;
const MORE_NEIGHBORS = 50;

/** A graph of the services that call a service and those that it calls. Each edge shows what intentions decide. */
export function Topology({ service, kind }: { service: string; kind: string }): JSX.Element {
    const { value, error } = useLive<Response>(
        withQuery(`/v1/internal/ui/service-topology/${encodeURIComponent(service)}`, {
            dc: useDatacenter(),
            kind: hasListeners(kind) ? kind : '',
        }),
    );
    if (value === undefined || error) {
        return error ? <Problem error={error} /> : <Loading />;
    }
    return (
        <>
            {value.FilteredByACLs && <PartialResults what="services" />}
            <Graph service={service} topology={value} />
        </>
    );
}

const actionOf = ({ Intention }: Neighbor): Action | undefined =>
    Intention.HasPermissions ? undefined : Intention.Allowed ? 'allow' : 'deny';
const edgeClass = (neighbor: Neighbor) => `topology-${actionOf(neighbor) ?? 'request'}`;

/** Denied connections come first, so that a long list does not hide them. */
const ORDER = ['deny', undefined, 'allow'];

function Graph({
    service,
    topology: { Downstreams, Upstreams },
}: {
    service: string;
    topology: Response;
}): JSX.Element {
    const [limit, setLimit] = useState(FIRST_NEIGHBORS);
    const visible = (all: readonly Neighbor[] | null) =>
        (all ?? []).toSorted((a, b) => ORDER.indexOf(actionOf(a)) - ORDER.indexOf(actionOf(b))).slice(0, limit);
    const [downstreams, upstreams] = [visible(Downstreams), visible(Upstreams)];
    const rowOf = useServiceRows([service, ...[...downstreams, ...upstreams].map(({ Name }) => Name)]);
    // The service stays level with the first screen of neighbors.
    const rows = Math.min(FIRST_NEIGHBORS, Math.max(1, downstreams.length, upstreams.length));
    const shared = { rows, rowOf, onMore: () => setLimit(limit + MORE_NEIGHBORS) };
    return (
        <div class="topology card">
            <div class="topology-graph" style={{ '--rows': rows }}>
                <Side
                    {...shared}
                    title="Downstreams"
                    neighbors={downstreams}
                    total={Downstreams?.length ?? 0}
                    ends={(name) => [name, service]}
                />
                <div class="topology-center">
                    <div class="topology-node">
                        <strong class="cut" title={service}>
                            <Visible text={service} />
                        </strong>
                        <Health row={rowOf(service)} />
                    </div>
                </div>
                <Side
                    {...shared}
                    title="Upstreams"
                    neighbors={upstreams}
                    total={Upstreams?.length ?? 0}
                    ends={(name) => [service, name]}
                />
            </div>
        </div>
    );
}

interface SideProps {
    readonly title: string;
    readonly neighbors: readonly Neighbor[];
    readonly total: number;
    /** The service is in the middle of this many rows. */
    readonly rows: number;
    readonly rowOf: (name: string) => ServiceRow | undefined;
    /** Returns the source and destination of the connection with a neighbor. */
    readonly ends: (name: string) => [string, string];
    readonly onMore: () => void;
}

/** The neighbors are a list, so that keyboards and screen readers need none of the drawing. */
function Side({ title, neighbors, total, rows, rowOf, ends, onMore }: SideProps): JSX.Element {
    const height = Math.max(rows, neighbors.length);
    return (
        <section class={`topology-side topology-${title.toLowerCase()}`} aria-label={title}>
            <h2>
                {title} <span class="soft">{count(total)}</span>
            </h2>
            <div class="topology-fan">
                <svg viewBox={`0 0 1 ${height}`} preserveAspectRatio="none" aria-hidden="true">
                    {neighbors.map((neighbor, index) => {
                        const from = rows / 2 + ((index + 0.5) / neighbors.length - 0.5) * 0.6;
                        const to = (height - neighbors.length) / 2 + index + 0.5;
                        return (
                            <path
                                key={neighbor.Name}
                                class={edgeClass(neighbor)}
                                d={`M0 ${from}C.6 ${from} .4 ${to} 1 ${to}`}
                            />
                        );
                    })}
                </svg>
                <ul>
                    {total === 0 && <li class="topology-empty soft">No {title.toLowerCase()}</li>}
                    {neighbors.map((neighbor) => (
                        <li key={neighbor.Name} class={edgeClass(neighbor)}>
                            <div class="topology-node">
                                <Link
                                    to={pathOf('services', neighbor.Name, 'topology')}
                                    class="cut"
                                    title={neighbor.Name}
                                >
                                    <Visible text={neighbor.Name} />
                                </Link>
                                <Health row={rowOf(neighbor.Name)} />
                            </div>
                            <span class="topology-edge">
                                <Link
                                    to={checkPath(...ends(neighbor.Name))}
                                    title={`Check the connection from ${ends(neighbor.Name).join(' to ')}`}
                                >
                                    <Decision action={actionOf(neighbor)} />
                                </Link>
                            </span>
                        </li>
                    ))}
                </ul>
            </div>
            {total > neighbors.length && (
                <button type="button" class="button small" onClick={onMore}>
                    Show {Math.min(MORE_NEIGHBORS, total - neighbors.length)} more
                </button>
            )}
        </section>
    );
}

function Health({ row }: { row: ServiceRow | undefined }): JSX.Element {
    return (
        <span class="topology-health">
            <Status health={row?.state ?? 'unknown'} />
            {row && (
                <span class="soft cut">
                    {count(row.passing)} of {count(row.instances)}
                </span>
            )}
        </span>
    );
}
