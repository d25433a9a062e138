import type { JSX } from 'preact';
import { useCallback, useMemo } from 'preact/hooks';
import { Copy } from '../../part/Copy';
import { type Column, List } from '../../part/List';
import { Page } from '../../part/Page';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Choice, Search } from '../../part/Search';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { useParameter } from '../../route/router';
import { toRead } from '../../session/permissions';
import { isAgentless } from '../../text/agentless';
import { summaryOf } from '../../text/checks';
import { count } from '../../text/numbers';
import { compareVersions, isVersion } from '../../text/version';
import { ClusterOwned } from './Badges';
import { Leader } from './Leader';
import { NODE_ORDERS, type NodeRow, propertiesOfNode } from './nodeRows';
import { PartialResults } from './PartialResults';
import { StatusDuration, useCause } from './StatusDuration';
import { useNodes } from './useNodes';
import { HEALTHS, isAmong, useRows } from './useRows';
import './catalog.css';

const COLUMNS: readonly Column<NodeRow>[] = [
    {
        name: 'Node',
        width: 'minmax(0, 3fr)',
        sort: 'Name',
        cell: (node) => (
            <>
                <span title={node.name}>
                    <Visible text={node.name} />
                </span>
                {node.isLeader && <Leader />}
                {isAgentless(node.name) && (
                    <span class="origin">
                        <ClusterOwned />
                    </span>
                )}
                <span class="line on-phone soft mono">{node.address}</span>
            </>
        ),
    },
    {
        name: 'Health',
        width: 'minmax(112px, 3fr)',
        sort: 'Status',
        onPhone: true,
        cell: (node) => <State node={node} />,
    },
    { name: 'Services', width: '110px', sort: 'Services', cell: (node) => <Count {...node} /> },
    {
        name: 'Address',
        width: 'minmax(0, 180px)',
        cell: (node) => (
            <span class="address">
                <span class="text mono cut">{node.address}</span>
                {node.address && <Copy text={node.address} what="address" />}
            </span>
        ),
    },
    {
        name: 'Version',
        width: 'minmax(0, 200px)',
        sort: 'Version',
        cell: (node) => (
            <span class="version" title={node.version}>
                {node.version}
            </span>
        ),
    },
];

/** Without a failure to explain, the names get the space. */
const HEALTHY_COLUMNS = COLUMNS.map((column) => (column.name === 'Health' ? { ...column, width: '112px' } : column));

function State({ node }: { node: NodeRow }): JSX.Element {
    const cause = useCause(node.worst);
    return (
        <>
            <Status health={node.health} />
            <StatusDuration cause={cause} />
            {node.failing > 0 && (
                <span class="line on-phone">
                    <Failing {...node} />
                </span>
            )}
            {node.worst && (
                <span class="line off-phone soft cut" title={node.worst.Output}>
                    <Visible text={summaryOf(node.worst)} />
                </span>
            )}
        </>
    );
}

function Count(node: NodeRow): JSX.Element {
    return (
        <>
            {node.services === undefined ? '' : count(node.services)} {node.failing > 0 && <Failing {...node} />}
        </>
    );
}

function Failing({ failing }: NodeRow): JSX.Element {
    return <span class="short">({count(failing)} failing)</span>;
}

const detailOf = (node: NodeRow) => node.worst && <Visible text={summaryOf(node.worst)} />;
const keyOf = (node: NodeRow) => node.name;
const addressOfNode = (node: NodeRow) => pathOf('nodes', node.name);

export function Nodes(): JSX.Element {
    const { rows, isFiltered, error } = useNodes();
    const [filter] = useParameter('filter');
    const [status] = useParameter('status');
    const [version] = useParameter('version');
    const sort = useParameter('sort', 'Status:asc');
    const isWanted = useCallback(
        (row: NodeRow) =>
            isAmong(row.health, status) &&
            version.split(',').some((each) => each === '' || isVersion(row.version, each)),
        [status, version],
    );
    const hasFailures = rows?.some((node) => node.worst);
    const shown = useRows({
        rows,
        filter,
        propertiesOf: propertiesOfNode,
        orders: NODE_ORDERS,
        sort: sort[0],
        isWanted,
    });
    return (
        <Page title="Nodes">
            <Search hint="by name, address, meta.rack:r1" {...(rows && { shown: shown.length, total: rows.length })}>
                <Choice name="Health" parameter="status" options={HEALTHS} />
                <Versions rows={rows} />
            </Search>
            {error && <Problem error={error} />}
            {isFiltered && rows?.length !== 0 && <PartialResults what="nodes or services" />}
            {rows === undefined && !error && <Loading />}
            {rows?.length === 0 && <Empty title="No nodes" reads={[toRead('node')]} isFiltered={isFiltered} />}
            {rows !== undefined && rows.length > 0 && shown.length === 0 && <Empty title="No matching nodes" />}
            {shown.length > 0 && (
                <List
                    label="Nodes"
                    rows={shown}
                    columns={hasFailures ? COLUMNS : HEALTHY_COLUMNS}
                    keyOf={keyOf}
                    to={addressOfNode}
                    sort={sort}
                    {...(hasFailures && { heightOnPhone: 88 })}
                    detailOnPhone={detailOf}
                />
            )}
        </Page>
    );
}

/** Offers the versions present in the list. */
function Versions({ rows }: { rows: readonly NodeRow[] | undefined }): JSX.Element {
    const options = useMemo(() => {
        const versions = new Set((rows ?? []).map((row) => row.version));
        versions.delete('');
        const names = [...versions].sort(compareVersions).map((each) => [each, each] as const);
        return [['', 'Any version'] as const, ...names];
    }, [rows]);
    return <Choice name="Version" parameter="version" options={options} />;
}
