import type { JSX } from 'preact';
import type { Live } from '../../api/live';
import type { Check } from '../../api/records';
import { useOutage } from '../../api/useOutage';
import { Since } from '../../part/Since';
import { type State, Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { SERF_HEALTH } from '../../text/checks';
import { toleranceText } from '../../text/tolerance';
import { apiVersion } from '../../text/version';
import { Leader } from '../catalog/Leader';
import type { ServiceRow } from '../catalog/serviceRows';
import { useVersions } from '../catalog/useNodes';

interface Server {
    readonly ID: string;
    readonly Name: string;
    readonly Address: string;
    readonly Version: string;
    readonly LastContact: string;
    readonly Healthy: boolean;
    readonly StableSince: string;
    readonly Status: string;
    readonly RedundancyZone?: string;
    readonly NodeType?: string;
}

/** Lists server IDs. */
interface Zone {
    readonly Servers: readonly string[] | null;
    readonly Voters: readonly string[] | null;
}

export interface Autopilot {
    readonly Healthy: boolean;
    readonly FailureTolerance: number;
    readonly Servers: Readonly<Record<string, Server>> | null;
    readonly RedundancyZones?: Readonly<Record<string, Zone>> | null;
}

const NON_VOTERS: Readonly<Record<string, string>> = { 'read-replica': 'read replica', 'zone-standby': 'standby' };

interface ServersProps {
    readonly autopilot: Live<Autopilot>;
    /** The servers that the cluster has lost, which autopilot no longer lists. */
    readonly missing: readonly string[];
    /** Whether the token may not read autopilot's state. The list then comes from the catalog. */
    readonly isDenied: boolean;
    readonly services: readonly ServiceRow[] | undefined;
    readonly checks: readonly Check[] | undefined;
    /** Whether the catalog could not be reloaded. */
    readonly isStale: boolean;
}

/** The datacenter's servers, the leader and the failure tolerance. */
export function Servers({
    autopilot: { value, error },
    missing,
    isDenied,
    services,
    checks,
    isStale,
}: ServersProps): JSX.Element | null {
    const dc = useDatacenter();
    const versions = useVersions(dc, 'Tags.role == "consul"');
    const hasOutage = useOutage() !== undefined;
    if (value === undefined && error === undefined && !isDenied) {
        return null;
    }
    const isCurrent = !isStale && error === undefined;
    const stateOf = (isHealthy: boolean): State => (isCurrent ? (isHealthy ? 'passing' : 'critical') : 'unknown');
    const servers = Object.values(value?.Servers ?? {}).sort(
        (a, b) => Number(a.Healthy) - Number(b.Healthy) || (a.Name < b.Name ? -1 : 1),
    );
    const registered = value ? [] : (services?.find((row) => row.name === 'consul')?.nodes ?? []);
    const isAlive = (node: string) =>
        checks?.every((check) => check.Node !== node || check.CheckID !== SERF_HEALTH) ?? false;
    return (
        <section class="overview-servers">
            <h2>Servers in {dc}</h2>
            <ul class="overview-list card" aria-label="Servers">
                {missing.map((name) => (
                    <li key={name}>
                        <div class="row">
                            <Status health="critical" bare />
                            <strong class="overview-name cut">
                                <Visible text={name} />
                            </strong>
                            <span class="short push">missing</span>
                        </div>
                        <p class="soft">It is listed until it returns or you remove it.</p>
                    </li>
                ))}
                {servers.map((server) => (
                    <li key={server.ID}>
                        <div class="row">
                            <Name name={server.Name} state={stateOf(server.Healthy)} />
                            {server.Status === 'leader' && isCurrent && <Leader />}
                            {server.Status !== 'leader' && server.Status !== 'voter' && (
                                <span class="soft">{NON_VOTERS[server.NodeType ?? ''] ?? 'non-voter'}</span>
                            )}
                            {isCurrent && (
                                <span class="soft push">
                                    {server.Healthy ? 'healthy' : 'unhealthy'} <Since since={server.StableSince} />
                                </span>
                            )}
                        </div>
                        <p class="soft text">
                            {server.Address} · {versions.get(server.Name) ?? apiVersion(server.Version)}
                            {server.RedundancyZone && ` · zone ${server.RedundancyZone}`}
                            {/* A server reports this value itself, so it stands still once the server fails. */}
                            {server.Status !== 'leader' &&
                                server.Healthy &&
                                isCurrent &&
                                ` · last\u00a0contact\u00a0${server.LastContact}`}
                        </p>
                    </li>
                ))}
                {registered.map((node) => (
                    <li key={node}>
                        <div class="row">
                            <Name name={node} state={checks ? stateOf(isAlive(node)) : 'unknown'} />
                        </div>
                    </li>
                ))}
                <li>
                    {hasOutage && <p class="soft">Only a leader knows which servers are healthy.</p>}
                    {error && !hasOutage && <p class="short text">Failed to load the servers: {error.message}</p>}
                    {isDenied && (
                        <p class="soft">
                            To see the leader and the failure tolerance, use a token with <code>operator = "read"</code>
                            .
                        </p>
                    )}
                    {value && !error && !hasOutage && (
                        <p class={value.FailureTolerance === 0 && servers.length > 1 ? 'short' : 'soft'}>
                            {toleranceText(servers.length, value.FailureTolerance)}
                        </p>
                    )}
                </li>
            </ul>
        </section>
    );
}

function Name({ name, state }: { name: string; state: State }): JSX.Element {
    return (
        <>
            <Status health={state} bare />
            <Link to={pathOf('nodes', name)} class="overview-name cut">
                <Visible text={name} />
            </Link>
        </>
    );
}
