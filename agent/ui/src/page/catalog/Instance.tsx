import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { useCauses } from '../../api/explain';
import type { Instance as Registered } from '../../api/records';
import { useReports } from '../../api/reports';
import { FactRow } from '../../part/FactRow';
import { Page } from '../../part/Page';
import { Pairs } from '../../part/Pairs';
import { Empty, Loading } from '../../part/Problem';
import { Status } from '../../part/Status';
import { Tabs } from '../../part/Tabs';
import { Tags } from '../../part/Tags';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useAddress, useDatacenter } from '../../route/router';
import { toReadInstances } from '../../session/permissions';
import { isAgentless } from '../../text/agentless';
import { placeOf } from '../../text/place';
import { quote } from '../../text/serverFilter';
import { InstanceHistory } from '../history/ObjectHistory';
import { SuspectedTrial } from '../history/SuspectedTrial';
import { ExposedPaths, Upstreams } from '../mesh/ProxyConfig';
import { NotFound } from '../NotFound';
import { InstanceReports, ReportStatus } from '../reports/InstanceReports';
import { ClusterOwned } from './Badges';
import { Checks } from './Checks';
import { InstanceAddress } from './InstanceAddress';
import { combinedHealth, instanceRow, isChangeable } from './instanceRows';
import { Lease } from './Lease';
import { Listing } from './Listing';
import { Maintenance } from './Maintenance';
import { NamedProblem } from './NamedProblem';
import { RemoveInstance } from './Remove';
import { nameOf } from './serviceRows';
import { useInstances } from './useInstances';

const MESH_TABS = [
    { path: 'upstreams', name: 'Upstreams' },
    { path: 'exposed-paths', name: 'Exposed paths' },
];
const TABS = ['health-checks', 'addresses', 'metadata', 'history', ...MESH_TABS.map(({ path }) => path)];

/** A service instance with its checks, addresses and metadata. */
export function Instance(): JSX.Element {
    const dc = useDatacenter();
    const [, service = '', , node = '', id = '', tab = ''] = useAddress().segments;
    const current = tab || 'health-checks';
    // Sidecars have other IDs. The agentless node has no sidecars, but may have thousands of instances.
    const filter = `Node.Node == ${quote(node)}${isAgentless(node) ? ` and Service.ID == ${quote(id)}` : ''}`;
    const { value, isInMesh, error } = useInstances(service, { filter });
    const found = value?.find(({ Service }) => Service.ID === id);
    const row = found && instanceRow(found);
    const failing = (found?.Checks ?? []).filter((check) => check.Status !== 'passing');
    const causes = useCauses(withQuery('/v1/praetor/explain/health', { dc, node, id }), failing);
    const reports = useReports({ node, 'service-id': id }, dc);
    if (!TABS.includes(current)) {
        return <NotFound />;
    }
    return (
        <Page
            title={id}
            parent={{ to: pathOf('services', service, 'instances'), name: service }}
            beside={
                row && (
                    <>
                        <Status health={error ? 'unknown' : combinedHealth(row)} />
                        <ReportStatus reports={reports} />
                        {isAgentless(node) && <ClusterOwned />}
                    </>
                )
            }
            actions={
                row &&
                isChangeable(row) && (
                    <>
                        <Maintenance node={row.node} id={row.id} instances={[row]} checks={row.checks} />
                        <RemoveInstance row={row} />
                    </>
                )
            }
        >
            {error && <NamedProblem error={error} name={service} />}
            {value === undefined && !error && <Loading />}
            {value && !found && <Gone service={service} id={id} node={node} />}
            {value && !found && current === 'history' && <InstanceHistory service={service} node={node} id={id} />}
            {found && row && (
                <>
                    <FactRow
                        facts={[
                            [
                                'Node',
                                <>
                                    {!isAgentless(node) && <Status health={row.nodeHealth} bare />}
                                    <Link to={pathOf('nodes', node)}>
                                        <Visible text={node} />
                                    </Link>
                                </>,
                            ],
                            ['Address', <InstanceAddress key="address" row={row} />],
                            ['Lease', isAgentless(node) && <Lease key="lease" row={row} />],
                            ['Kind', nameOf(found.Service.Kind ?? '')],
                            ['Tags', row.tags.length > 0 && <Tags tags={row.tags} room={60} />],
                        ]}
                    />
                    <InstanceReports reports={reports} />
                    <SuspectedTrial failing={failing} causes={causes} />
                    <Tabs
                        base={pathOf('services', service, 'instances', node, id)}
                        current={current}
                        tabs={[
                            { path: 'health-checks', name: 'Health checks', count: found.Checks?.length ?? 0 },
                            {
                                path: 'addresses',
                                name: 'Tagged addresses',
                                count: sizeOf(found.Service.TaggedAddresses),
                            },
                            { path: 'metadata', name: 'Metadata', count: sizeOf(found.Service.Meta) },
                            { path: 'history', name: 'History' },
                            ...(isInMesh || MESH_TABS.some(({ path }) => path === current) ? MESH_TABS : []),
                        ]}
                    />
                    {current === 'health-checks' && (
                        <>
                            <Checks checks={found.Checks} causes={causes} marksNode />
                            {combinedHealth(row) === 'critical' && <Listing node={node} id={id} trigger={found} />}
                        </>
                    )}
                    {current === 'addresses' && <Pairs what="tagged addresses" pairs={placesOf(found)} />}
                    {current === 'metadata' && <Pairs what="metadata" pairs={found.Service.Meta} />}
                    {current === 'history' && <InstanceHistory service={service} node={node} id={id} />}
                    {current === 'upstreams' && <Upstreams instance={found} />}
                    {current === 'exposed-paths' && <ExposedPaths instance={found} />}
                </>
            )}
        </Page>
    );
}

const sizeOf = (object: object | null | undefined) => Object.keys(object ?? {}).length;

function placesOf({ Service }: Registered): Readonly<Record<string, string>> {
    return Object.fromEntries(
        Object.entries(Service.TaggedAddresses ?? {}).map(([name, { Address, Port }]) => [
            name,
            placeOf(Address, Port),
        ]),
    );
}

function Gone({ service, id, node }: { service: string; id: string; node: string }): JSX.Element {
    return (
        <Empty title="This instance is no longer registered" reads={toReadInstances(service, node)}>
            <p class="text">
                {service} has no instance {id} on {node}.{' '}
                <Link to={pathOf('services', service, 'instances')}>View instances of {service}</Link>
            </p>
        </Empty>
    );
}
