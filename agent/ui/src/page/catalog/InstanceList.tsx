import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Causes } from '../../api/explain';
import { type Column, List } from '../../part/List';
import { Empty } from '../../part/Problem';
import { Choice, Search } from '../../part/Search';
import { Since } from '../../part/Since';
import { Status } from '../../part/Status';
import { Tags } from '../../part/Tags';
import { useNarrow } from '../../part/useNarrow';
import { pathOf } from '../../route/address';
import { Link, useParameter } from '../../route/router';
import { isAgentless } from '../../text/agentless';
import { causeOf } from '../../text/checks';
import { ClusterOwned, Flapping } from './Badges';
import { InstanceAddress } from './InstanceAddress';
import { combinedHealth, INSTANCE_ORDERS, type InstanceRow, isChangeable, propertiesOfInstance } from './instanceRows';
import { MaintenanceButton, type MaintenanceChange, MaintenanceDialog } from './Maintenance';
import './catalog.css';
import './InstanceList.css';
import { Visible } from '../../part/Visible';
import { HEALTHS, isAmong, useRows } from './useRows';

interface InstanceListProps {
    readonly rows: readonly InstanceRow[];
    readonly causes: Causes;
    /** Whether all instances are on one node, in which case the list shows services instead of nodes. */
    readonly isOfNode?: boolean;
}

/** Lists instances with their health and, if they are not passing, the cause. */
export function InstanceList({ rows, causes, isOfNode = false }: InstanceListProps): JSX.Element {
    const [filter] = useParameter('filter');
    const [status] = useParameter('status');
    const sort = useParameter('sort', 'Status:asc');
    const isNarrow = useNarrow();
    const [change, setChange] = useState<MaintenanceChange | undefined>(undefined);
    const hasFailures = rows.some((row) => row.worst);
    const isWanted = useMemo(() => (row: InstanceRow) => isAmong(combinedHealth(row), status), [status]);
    const shown = useRows({
        rows,
        filter,
        propertiesOf: propertiesOfInstance,
        orders: INSTANCE_ORDERS,
        sort: sort[0],
        isWanted,
    });
    return (
        <>
            <Search
                hint={isOfNode ? 'by ID, service:web, tag:blue' : 'by ID, node:web1, tag:blue, meta.team:shop'}
                shown={shown.length}
                total={rows.length}
            >
                <Choice name="Health" parameter="status" options={HEALTHS} />
            </Search>
            {shown.length === 0 && rows.length > 0 && <Empty title="No matching instances" />}
            {shown.length > 0 && (
                <List
                    label="Instances"
                    rows={shown}
                    columns={[
                        ...columnsOf(causes, isOfNode, isNarrow, hasFailures),
                        ...(rows.some(isChangeable) ? [actions(setChange)] : []),
                    ]}
                    keyOf={keyOf}
                    to={addressOfInstance}
                    sort={sort}
                    height={60}
                    heightOnPhone={hasFailures ? 92 : 60}
                    detailOnPhone={(row) => <Visible text={row.worst ? causeOf(row.worst) : row.address} />}
                />
            )}
            {change && <MaintenanceDialog {...change} onClose={() => setChange(undefined)} />}
        </>
    );
}

const keyOf = (row: InstanceRow) => `${row.node}\n${row.id}`;
const addressOfInstance = (row: InstanceRow) =>
    row.isImported ? undefined : pathOf('services', row.service, 'instances', row.node, row.id);

function columnsOf(
    causes: Causes,
    isOfNode: boolean,
    isNarrow: boolean,
    hasFailures: boolean,
): readonly Column<InstanceRow>[] {
    return [
        {
            name: 'Instance',
            width: 'minmax(0, 4fr)',
            sort: 'Name',
            cell: (row) => (
                <>
                    <span title={row.id}>
                        <Visible text={row.id} />
                    </span>
                    {isOfNode && row.service !== row.id && (
                        <span class="origin soft">
                            <Visible text={row.service} />
                        </span>
                    )}
                    <span class="line off-phone">
                        <Tags tags={row.tags} room={28} />
                    </span>
                </>
            ),
        },
        {
            name: 'Health',
            width: isNarrow || !hasFailures ? '124px' : 'minmax(0, 8fr)',
            sort: 'Status',
            onPhone: true,
            cell: (row) => <State row={row} causes={causes} />,
        },
        ...(isOfNode ? [] : [NODE]),
        {
            name: 'Address',
            width: 'minmax(0, 190px)',
            sort: 'Address',
            cell: (row) => <InstanceAddress row={row} />,
        },
    ];
}

function actions(onSwitch: (change: MaintenanceChange) => void): Column<InstanceRow> {
    return {
        name: 'Actions',
        width: '88px',
        cell: (row) =>
            isChangeable(row) && (
                <span class="instance-actions no-print">
                    <MaintenanceButton
                        node={row.node}
                        id={row.id}
                        instances={[row]}
                        checks={row.checks}
                        isInRow
                        onClick={onSwitch}
                    />
                </span>
            ),
    };
}

const NODE: Column<InstanceRow> = {
    name: 'Node',
    width: 'minmax(0, 3fr)',
    sort: 'Node',
    cell: (row) =>
        isAgentless(row.node) ? (
            <ClusterOwned />
        ) : (
            <span class="instance-node">
                <Status health={row.nodeHealth} bare />
                {row.isImported ? (
                    <span class="cut">
                        <Visible text={row.node} />
                    </span>
                ) : (
                    <Link to={pathOf('nodes', row.node)} class="above cut" title={row.node}>
                        <Visible text={row.node} />
                    </Link>
                )}
            </span>
        ),
};

/** The health that clients see, which includes the node's, with its duration and the output of the worst check. */
function State({ row, causes }: { row: InstanceRow; causes: Causes }): JSX.Element {
    const cause = row.worst && causes(row.worst);
    return (
        <>
            <Status health={combinedHealth(row)} />
            {cause && (
                <span class="duration soft">
                    <Since since={cause.Since} before={cause.Before} />
                </span>
            )}
            {row.isFlapping && (
                <span class="origin off-phone">
                    <Flapping />
                </span>
            )}
            {row.worst && (
                <span class="line off-phone soft cut" title={row.worst.Output || row.worst.Notes}>
                    <Visible text={causeOf(row.worst, cause?.Cure)} />
                </span>
            )}
        </>
    );
}
