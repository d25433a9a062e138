import type { JSX } from 'preact';
import { useCallback, useMemo } from 'preact/hooks';
import { FilteredByAcls } from '../../part/FilteredByAcls';
import { type Column, List } from '../../part/List';
import { Page } from '../../part/Page';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Choice, Search } from '../../part/Search';
import { Status } from '../../part/Status';
import { Tags } from '../../part/Tags';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { useParameter } from '../../route/router';
import { count } from '../../text/numbers';
import { splitFilter } from '../../text/serverFilter';
import { isFrom, isOfKind, nameOf, SERVICE_ORDERS, type ServiceRow } from './serviceRows';
import { HEALTHS, isAmong, useRows } from './useRows';
import { useServices } from './useServices';
import './catalog.css';

const COLUMNS: readonly Column<ServiceRow>[] = [
    {
        name: 'Service',
        width: 'minmax(0, 5fr)',
        sort: 'Name',
        cell: (service) => (
            <>
                <span title={service.name}>
                    <Visible text={service.name} />
                </span>
                <Origin service={service} />
            </>
        ),
    },
    {
        name: 'Health',
        width: '112px',
        sort: 'Status',
        onPhone: true,
        cell: (service) => (
            <>
                <Status health={service.health} />
                <span class="line on-phone">
                    <Count {...service} />
                </span>
            </>
        ),
    },
    {
        name: 'Passing',
        width: '96px',
        sort: 'Instances',
        cell: (service) => <Count {...service} />,
    },
    { name: 'Tags', width: 'minmax(0, 4fr)', cell: (service) => <Tags tags={service.tags} room={38} /> },
];

/** Shows a service's kind and external source, if it has either. */
function Origin({ service }: { service: ServiceRow }): JSX.Element | null {
    const words = [service.kind, ...service.sources].filter((word) => word !== '').map(nameOf);
    return words.length === 0 ? null : (
        <span class="origin soft">
            <Visible text={words.join(', ')} />
        </span>
    );
}

function Count({ health, instances, passing }: ServiceRow): JSX.Element {
    if (instances === 0) {
        return <span class="soft">none</span>;
    }
    return (
        <span class={passing < instances ? `short ${health}` : undefined}>
            {count(passing)} <span class="soft">of {count(instances)}</span>
        </span>
    );
}

const keyOf = (service: ServiceRow) => service.name;
const addressOfService = (service: ServiceRow) => `${pathOf('services', service.name)}/instances`;
const propertiesOf = (service: ServiceRow) => ({
    name: [service.name],
    tag: service.tags,
    node: service.nodes,
    source: service.sources,
    kind: [service.kind],
});

/** Lists all services with their worst health and the number of passing instances. */
export function Services(): JSX.Element {
    const [filter] = useParameter('filter');
    const [status] = useParameter('status');
    const [kind] = useParameter('kind');
    const [source] = useParameter('source');
    const sort = useParameter('sort', 'Status:asc');
    const { serverExpression, rest } = splitFilter(filter, 'Service.Meta');
    const { rows, error } = useServices(serverExpression);
    const isWanted = useCallback(
        (row: ServiceRow) =>
            isAmong(row.health, status) &&
            kind.split(',').some((each) => isOfKind(row, each)) &&
            source.split(',').some((each) => isFrom(row, each)),
        [status, kind, source],
    );
    const shown = useRows({ rows, filter: rest, propertiesOf, orders: SERVICE_ORDERS, sort: sort[0], isWanted });
    const total = rows?.filter((row) => isOfKind(row, '')).length;
    return (
        <Page title="Services">
            <Search hint="by name, tag:blue, meta.team:shop" shown={shown.length} {...(total && { total })}>
                <Choice name="Health" parameter="status" options={HEALTHS} />
                <Choice name="Kind" parameter="kind" options={KINDS} />
                <Sources rows={rows} />
            </Search>
            {error && <Problem error={error} />}
            {rows === undefined && !error && <Loading />}
            {rows !== undefined && shown.length === 0 && (
                <NoService isFiltered={rows.length > 0 || serverExpression !== undefined} />
            )}
            {shown.length > 0 && (
                <List label="Services" rows={shown} columns={COLUMNS} keyOf={keyOf} to={addressOfService} sort={sort} />
            )}
        </Page>
    );
}

function NoService({ isFiltered }: { isFiltered: boolean }): JSX.Element {
    if (isFiltered) {
        return (
            <Empty title="No matching services">
                Try fewer search terms, or reset the health, kind and source filters.
            </Empty>
        );
    }
    return (
        <FilteredByAcls
            what="services"
            rule={'service_prefix "" {\n  policy = "read"\n}\nnode_prefix "" {\n  policy = "read"\n}'}
        />
    );
}

/** Shown only if some services come from an external source. */
function Sources({ rows }: { rows: readonly ServiceRow[] | undefined }): JSX.Element | null {
    const [chosen] = useParameter('source');
    const sources = useMemo(() => [...new Set((rows ?? []).flatMap((row) => row.sources))].sort(), [rows]);
    if (sources.length === 0 && chosen === '') {
        return null;
    }
    const options = [
        ['', 'Any source'] as const,
        ...sources.map((source) => [source, `From ${nameOf(source)}`] as const),
        ['consul', 'No external source'] as const,
    ];
    return <Choice name="Source" parameter="source" options={options} />;
}

const KINDS = [
    ['', 'Any kind'],
    ['service', 'Services only'],
    ['in-mesh', 'In the mesh'],
    ['not-in-mesh', 'Not in the mesh'],
    ...['api-gateway', 'ingress-gateway', 'mesh-gateway', 'terminating-gateway', 'connect-proxy'].map(
        (kind) => [kind, nameOf(kind)] as const,
    ),
] as const;
