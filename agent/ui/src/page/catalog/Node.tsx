import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { type Causes, useCauses } from '../../api/explain';
import { useLive } from '../../api/live';
import type { NodeDetail } from '../../api/records';
import { Copy } from '../../part/Copy';
import { FactRow } from '../../part/FactRow';
import { Page } from '../../part/Page';
import { Pairs } from '../../part/Pairs';
import { Empty, Loading } from '../../part/Problem';
import { Status } from '../../part/Status';
import { Tabs } from '../../part/Tabs';
import { pathOf } from '../../route/address';
import { Link, useAddress, useDatacenter } from '../../route/router';
import { toRead } from '../../session/permissions';
import { isAgentless } from '../../text/agentless';
import { groupBy } from '../../text/groups';
import { worstOf } from '../../text/health';
import { quote } from '../../text/serverFilter';
import { NodeHistory } from '../history/ObjectHistory';
import { NotFound } from '../NotFound';
import { ClusterOwned } from './Badges';
import { Checks } from './Checks';
import { dnsFact } from './dnsFact';
import { InstanceList } from './InstanceList';
import { type InstanceRow, instanceRow, withSidecarChecks } from './instanceRows';
import { Leader } from './Leader';
import { Listing } from './Listing';
import { Maintenance } from './Maintenance';
import { NamedProblem } from './NamedProblem';
import { versionOf } from './nodeRows';
import { PartialResults } from './PartialResults';
import { RemoveNode } from './Remove';
import { RoundTrips } from './RoundTrips';
import { Sessions } from './Sessions';
import { useLeader, useVersions } from './useNodes';

const PARENT = { to: 'nodes', name: 'Nodes' };

/** Every change resends all instances, so wait a second between requests for each 1,000 of them. */
const pace = (node: NodeDetail | undefined) => node?.Services?.length ?? 0;

interface Parts {
    readonly node: NodeDetail;
    readonly rows: readonly InstanceRow[];
    readonly causes: Causes;
}

/** The tabs by the last segment of their path. */
const PARTS: Readonly<Record<string, (parts: Parts) => JSX.Element>> = {
    'health-checks': ({ node, causes }) => {
        const own = (node.Checks ?? []).filter((check) => check.ServiceID === '');
        return (
            <>
                <Checks checks={own} causes={causes} />
                {worstOf(own) === 'critical' && <Listing node={node.Node} trigger={node} />}
            </>
        );
    },
    'service-instances': ({ rows, causes }) =>
        rows.length === 0 ? (
            <Empty title="No instances on this node" reads={[toRead('service')]} />
        ) : (
            <InstanceList rows={rows} causes={causes} isOfNode />
        ),
    'round-trip-time': ({ node }) => <RoundTrips node={node.Node} />,
    'lock-sessions': ({ node }) => <Sessions node={node.Node} />,
    history: ({ node }) => <NodeHistory node={node.Node} />,
    metadata: ({ node }) => (
        <>
            <Pairs what="metadata" pairs={node.Meta} />
            <h2>Tagged addresses</h2>
            <Pairs what="tagged addresses" pairs={node.TaggedAddresses} />
        </>
    ),
};

/** A node with its checks, instances, round-trip times and sessions. */
export function Node(): JSX.Element {
    const dc = useDatacenter();
    const [, name = '', tab = ''] = useAddress().segments;
    const isMachine = !isAgentless(name);
    const current = tab || (isMachine ? 'health-checks' : 'service-instances');
    const { value, isFiltered, error } = useLive<NodeDetail>(
        withQuery(`/v1/internal/ui/node/${encodeURIComponent(name)}`, { dc }),
        pace,
    );
    const versions = useVersions(dc, `Name == ${quote(name)}`);
    const isLeader = useLeader(dc) === name;
    const rows = useMemo(() => (value ? rowsOf(value) : []), [value]);
    const failing = useMemo(() => (value?.Checks ?? []).filter((check) => check.Status !== 'passing'), [value]);
    const causes = useCauses(withQuery('/v1/praetor/explain/health', { dc, node: name }), failing);
    const Part = PARTS[current];
    if (Part === undefined) {
        return <NotFound />;
    }
    const own = (value?.Checks ?? []).filter((check) => check.ServiceID === '');
    return (
        <Page
            title={name}
            parent={PARENT}
            beside={
                value && (
                    <>
                        {isMachine ? <Status health={error ? 'unknown' : worstOf(own)} /> : <ClusterOwned />}
                        {isLeader && <Leader />}
                    </>
                )
            }
            actions={
                value &&
                isMachine && (
                    <>
                        <Maintenance node={value.Node} instances={rows} isFiltered={isFiltered} checks={value.Checks} />
                        <RemoveNode node={value} />
                    </>
                )
            }
        >
            {error?.status === 404 && <Gone name={name} />}
            {error && error.status !== 404 && <NamedProblem error={error} name={name} />}
            {value === undefined && !error && <Loading />}
            {value && (
                <>
                    {isFiltered && <PartialResults what="services on this node" />}
                    {isMachine ? (
                        <FactRow
                            facts={[
                                [
                                    'Address',
                                    <>
                                        <span class="mono">{value.Address}</span>
                                        <Copy text={value.Address} what="address" />
                                    </>,
                                ],
                                dnsFact('node', value.Node, dc),
                                ['Version', versionOf(value, versions)],
                                [
                                    'ID',
                                    value.ID && (
                                        <>
                                            <span class="mono">{value.ID}</span>
                                            <Copy text={value.ID} what="ID" />
                                        </>
                                    ),
                                ],
                            ]}
                        />
                    ) : (
                        <p class="soft">
                            This node holds the instances that registered directly with the servers. It is not a
                            machine, so it has no agent or address.
                        </p>
                    )}
                    <Tabs
                        base={pathOf('nodes', name)}
                        current={current}
                        tabs={[
                            { path: 'health-checks', name: 'Health checks', count: own.length },
                            { path: 'service-instances', name: 'Instances', count: rows.length },
                            { path: 'round-trip-time', name: 'Round-trip times' },
                            { path: 'lock-sessions', name: 'Sessions' },
                            { path: 'metadata', name: 'Metadata' },
                            { path: 'history', name: 'History' },
                        ].filter(({ path }) => isMachine || [current, 'service-instances', 'history'].includes(path))}
                    />
                    <Part node={value} rows={rows} causes={causes} />
                </>
            )}
        </Page>
    );
}

function rowsOf(node: NodeDetail): readonly InstanceRow[] {
    const checks = groupBy(node.Checks ?? [], (check) => check.ServiceID);
    const own = checks.get('') ?? [];
    const instances = (node.Services ?? []).map((service) => ({
        Node: node,
        Service: service,
        Checks: [...own, ...(checks.get(service.ID) ?? [])],
    }));
    return withSidecarChecks(instances, instances).map(instanceRow);
}

function Gone({ name }: { name: string }): JSX.Element {
    return (
        <Empty title="Node not found" reads={[toRead('node', name)]} below={<NodeHistory node={name} />}>
            <p class="text">
                {name} is not registered in this datacenter. <Link to="nodes">Go to Nodes</Link>
            </p>
        </Empty>
    );
}
