import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useRejections } from '../../api/reports';
import { type Column, List } from '../../part/List';
import { Page } from '../../part/Page';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Choice, Search } from '../../part/Search';
import { Status } from '../../part/Status';
import { Tags } from '../../part/Tags';
import { Visible } from '../../part/Visible';
import { useDatacenter, useParameter } from '../../route/router';
import { toReadInstances } from '../../session/permissions';
import { causeOfService } from '../../text/checks';
import { count } from '../../text/numbers';
import { splitFilter } from '../../text/serverFilter';
import { PartialResults } from './PartialResults';
import { isFrom, isOfKind, nameOf, SERVICE_ORDERS, type ServiceRow, servicePath } from './serviceRows';
import { otherRoleText } from './serviceState';
import { HEALTHS, isAmong, useRows } from './useRows';
import { useServices } from './useServices';
import './catalog.css';

const COLUMNS: readonly Column<ServiceRow>[] = [
    {
        name: 'Service',
        width: 'minmax(0, 4fr)',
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
        width: '124px',
        sort: 'Status',
        onPhone: true,
        cell: (service) => (
            <>
                <Status health={service.state} />
            </>
        ),
    },
    {
        name: 'Passing',
        width: '96px',
        sort: 'Instances',
        cell: (service) => <Count {...service} />,
    },
];

const TAGS: Column<ServiceRow> = {
    name: 'Tags',
    width: 'minmax(0, 3fr)',
    cell: (service) => <Tags tags={service.tags} room={28} />,
};

type IsRejecting = (service: ServiceRow) => boolean;

const Rejected = () => <Status health="critical" label="Configuration rejected" />;

const causeColumn = (isRejecting: IsRejecting): Column<ServiceRow> => ({
    name: 'Cause',
    width: 'minmax(0, 5fr)',
    cell: (service) => {
        const cause = service.findCause();
        return (
            <>
                {isRejecting(service) && (
                    <>
                        <Rejected />{' '}
                    </>
                )}
                {cause && (
                    <span class="soft" title={cause.Output}>
                        <Visible text={causeOfService(cause)} />
                    </span>
                )}
            </>
        );
    },
});

/** Names and tags up to this length fit into a narrow column. */
const SHORT = 16;

/** Gives the cause the room that names and tags do not need. */
function columnsOf(rows: readonly ServiceRow[], cause: Column<ServiceRow> | undefined): readonly Column<ServiceRow>[] {
    const tags = rows.some((row) => row.tags.length > 0) ? [TAGS] : [];
    if (cause === undefined) {
        return [...COLUMNS, ...tags];
    }
    const hasOrigin = (row: ServiceRow) => row.kind || row.peer || row.inOtherRole || row.sources.length;
    const narrowIf = (isNarrow: boolean) => (column: Column<ServiceRow>, index: number) =>
        isNarrow && index === 0 ? { ...column, width: 'minmax(0, 1.7fr)' } : column;
    return [
        ...COLUMNS.map(narrowIf(rows.every((row) => row.name.length <= SHORT && !hasOrigin(row)))),
        cause,
        ...tags.map(narrowIf(rows.every((row) => row.tags.join('  ').length <= SHORT))),
    ];
}

function detailOf(service: ServiceRow, isRejecting: boolean): JSX.Element {
    const cause = service.findCause();
    return (
        <>
            <Count {...service} /> passing
            {isRejecting && ' · Configuration rejected'}
            {cause && (
                <>
                    {' '}
                    · <Visible text={causeOfService(cause)} />
                </>
            )}
        </>
    );
}

const SERVICE_HEALTHS = [
    ...HEALTHS.slice(0, 2),
    ['down', 'Down'],
    ['degraded', 'Degraded'],
    ...HEALTHS.slice(2),
] as const;

/** Shows a service's peer, kind, external source and databases in their other role, if it has any. */
function Origin({ service }: { service: ServiceRow }): JSX.Element | null {
    const words = [
        service.peer && `peer ${service.peer}`,
        service.kind,
        ...service.sources,
        service.inOtherRole > 0 ? otherRoleText(service.inOtherRole) : '',
    ]
        .filter((word) => word !== '')
        .map(nameOf);
    return words.length === 0 ? null : (
        <span class="origin soft">
            <Visible text={words.join(', ')} />
        </span>
    );
}

function Count({ state, instances, passing }: ServiceRow): JSX.Element {
    if (instances === 0) {
        return <span class="soft">none</span>;
    }
    return (
        <span class={passing < instances ? `short ${state}` : undefined}>
            {count(passing)} <span class="soft">of {count(instances)}</span>
        </span>
    );
}

const keyOf = (service: ServiceRow) => service.key;
const propertiesOf = (service: ServiceRow) => ({
    name: [service.name],
    tag: service.tags,
    node: service.nodes,
    source: service.sources,
    kind: [service.kind],
    peer: [service.peer],
});

/** Lists all services with their state, its cause and the number of passing instances. */
export function Services(): JSX.Element {
    const [filter] = useParameter('filter');
    const [status] = useParameter('status');
    const [kind] = useParameter('kind');
    const [source] = useParameter('source');
    const sort = useParameter('sort', 'Status:asc');
    const { serverExpression, rest } = splitFilter(filter, 'Service.Meta');
    const { rows, isFiltered, error } = useServices(serverExpression);
    const isWanted = useMemo(() => {
        const [kinds, sources] = [kind.split(','), source.split(',')];
        return (row: ServiceRow) =>
            (isAmong(row.health, status) || isAmong(row.state, status)) &&
            kinds.some((each) => isOfKind(row, each)) &&
            sources.some((each) => isFrom(row, each));
    }, [status, kind, source]);
    const shown = useRows({ rows, filter: rest, propertiesOf, orders: SERVICE_ORDERS, sort: sort[0], isWanted });
    const rejecting = new Set(useRejections(useDatacenter()).map(({ ServiceName }) => ServiceName));
    const isRejecting: IsRejecting = ({ name, peer }) => !peer && rejecting.has(name);
    const hasFailures = rows?.some((row) => row.failures.length > 0 || isRejecting(row));
    const total = rows?.filter((row) => isOfKind(row, '')).length;
    return (
        <Page title="Services">
            <Search hint="by name, tag:blue, meta.team:shop, -excluded" shown={shown.length} {...(total && { total })}>
                <Choice name="Health" parameter="status" options={SERVICE_HEALTHS} />
                <Choice name="Kind" parameter="kind" options={KINDS} />
                <Sources rows={rows} />
            </Search>
            {error && <Problem error={error} />}
            {isFiltered && rows?.length !== 0 && <PartialResults what="services or nodes" />}
            {rows === undefined && !error && <Loading />}
            {rows !== undefined && shown.length === 0 && (
                <NoService isFiltered={isFiltered} isSearch={rows.length > 0 || serverExpression !== undefined} />
            )}
            {shown.length > 0 && (
                <List
                    label="Services"
                    rows={shown}
                    columns={columnsOf(shown, hasFailures ? causeColumn(isRejecting) : undefined)}
                    heightOnPhone={hasFailures ? 76 : 60}
                    detailOnPhone={(row) => detailOf(row, isRejecting(row))}
                    keyOf={keyOf}
                    to={servicePath}
                    sort={sort}
                />
            )}
        </Page>
    );
}

function NoService({ isFiltered, isSearch }: { isFiltered: boolean; isSearch: boolean }): JSX.Element {
    if (isSearch) {
        return (
            <Empty title="No matching services" isSearch reads={toReadInstances()} isFiltered={isFiltered}>
                Try fewer search terms, or reset the health, kind and source filters.
            </Empty>
        );
    }
    return <Empty title="No services" reads={toReadInstances()} isFiltered={isFiltered} />;
}

/** Shown only if some services come from an external source. */
function Sources({ rows }: { rows: readonly ServiceRow[] | undefined }): JSX.Element | null {
    const [chosen] = useParameter('source');
    const sources = useMemo(
        () => [...new Set(rows?.filter((row) => row.sources.length > 0).flatMap((row) => row.sources))].sort(),
        [rows],
    );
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
