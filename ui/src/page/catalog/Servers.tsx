import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import { type Column, List } from '../../part/List';
import { Loading, Problem } from '../../part/Problem';
import { Since } from '../../part/Since';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { useDatacenter } from '../../route/router';
import { toleranceText } from '../../text/tolerance';
import { Leader } from './Leader';
import './catalog.css';

interface Server {
    readonly ID: string;
    readonly Name: string;
    readonly Address: string;
    readonly NodeStatus: string;
    readonly Version: string;
    readonly LastContact: string;
    readonly Healthy: boolean;
    readonly StableSince: string;
    readonly Status: string;
}

interface Autopilot {
    readonly FailureTolerance: number;
    readonly Servers: Readonly<Record<string, Server>> | null;
    readonly Voters: readonly string[] | null;
}

const COLUMNS: readonly Column<Server>[] = [
    {
        name: 'Server',
        width: 'minmax(0, 3fr)',
        cell: (server) => (
            <>
                <Visible text={server.Name} />
                {server.Status === 'leader' && <Leader />}
                {server.Status !== 'leader' && server.Status !== 'voter' && <span class="origin soft">non-voter</span>}
            </>
        ),
    },
    {
        name: 'Health',
        width: 'minmax(112px, 2fr)',
        onPhone: true,
        cell: (server) => (
            <>
                <Status health={server.Healthy ? 'passing' : 'critical'} />
                <span class="origin off-phone soft">
                    <Since since={server.StableSince} />
                </span>
            </>
        ),
    },
    {
        name: 'Last contact',
        width: '120px',
        cell: (server) => (server.Status === 'leader' ? '' : <span class="text">{server.LastContact}</span>),
    },
    {
        name: 'Address',
        width: 'minmax(0, 180px)',
        cell: (server) => <span class="text mono">{server.Address}</span>,
    },
    { name: 'Version', width: '90px', cell: (server) => <span class="text">{server.Version}</span> },
];

/** The datacenter's servers, the leader and the failure tolerance. */
export function Servers(): JSX.Element {
    const dc = useDatacenter();
    const { value, error } = useLive<Autopilot>(withQuery('/v1/operator/autopilot/state', { dc }));
    if (value === undefined) {
        return error ? <Problem error={error} /> : <Loading />;
    }
    const servers = Object.values(value.Servers ?? {}).sort(
        (a, b) => Number(a.Healthy) - Number(b.Healthy) || (a.Name < b.Name ? -1 : 1),
    );
    return (
        <>
            <p class={value.FailureTolerance === 0 && servers.length > 1 ? 'short' : 'soft'}>
                {toleranceText(servers.length, value.FailureTolerance)}
            </p>
            <List label="Servers" rows={servers} columns={COLUMNS} keyOf={keyOf} to={addressOfServer} />
        </>
    );
}

const keyOf = (server: Server) => server.ID;
const addressOfServer = (server: Server) => pathOf('nodes', server.Name);
