import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { useFetchedOrError } from '../../api/useFetched';
import { FactRow } from '../../part/FactRow';
import { type Column, List } from '../../part/List';
import { Empty, Problem } from '../../part/Problem';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { useDatacenter, useParameter } from '../../route/router';
import { toRead } from '../../session/permissions';
import { type Coordinate, quantile, roundTrip } from '../../text/distance';
import { Histogram } from './Histogram';
import { useRows } from './useRows';

interface NodeCoordinate {
    readonly Node: string;
    readonly Segment: string;
    readonly Coord: Coordinate;
}

interface Distance {
    readonly node: string;
    readonly milliseconds: number;
}

const byTime = (a: Distance, b: Distance) => a.milliseconds - b.milliseconds;
const ORDERS = { Time: byTime, Name: (a: Distance, b: Distance) => (a.node < b.node ? -1 : 1) };

/** Formats milliseconds with a precision that suits an estimate. */
const format = (milliseconds: number) => `${milliseconds.toFixed(milliseconds < 10 ? 2 : 1)} ms`;

const COLUMNS: readonly Column<Distance>[] = [
    { name: 'Node', width: 'minmax(0, 1fr)', sort: 'Name', cell: ({ node }) => <Visible text={node} /> },
    {
        name: 'Round-trip time',
        width: '160px',
        sort: 'Time',
        onPhone: true,
        cell: ({ milliseconds }) => format(milliseconds),
    },
];

/** Shows the round-trip times to other nodes, estimated from network coordinates. */
export function RoundTrips({ node }: { node: string }): JSX.Element | null {
    const dc = useDatacenter();
    const sort = useParameter('sort', 'Time:asc');
    const { value: places, error } = useFetchedOrError<readonly NodeCoordinate[]>(
        withQuery('/v1/coordinate/nodes', { dc }),
        node,
    );
    const distances = useMemo(() => distancesFrom(node, places ?? []), [places, node]);
    const rows = useRows({ rows: distances, filter: '', propertiesOf, orders: ORDERS, sort: sort[0] });
    if (places === undefined) {
        return error ? <Problem error={error} /> : null;
    }
    if (distances.length === 0) {
        return (
            <Empty title="No round-trip times" reads={[toRead('node')]}>
                Agents estimate round-trip times to each other. A node without an agent has none, and a node that has
                just joined needs a few seconds.
            </Empty>
        );
    }
    const sorted = distances.map((each) => each.milliseconds).sort((a, b) => a - b);
    return (
        <>
            <FactRow
                facts={[
                    ['Minimum', format(sorted[0] ?? 0)],
                    ['Median', format(quantile(sorted, 0.5))],
                    ['95th percentile', format(quantile(sorted, 0.95))],
                    ['Maximum', format(sorted.at(-1) ?? 0)],
                ]}
            />
            {sorted.length > 2 && <Histogram sorted={sorted} format={format} />}
            <List
                label="Round-trip times"
                rows={rows}
                columns={COLUMNS}
                keyOf={keyOf}
                to={to}
                sort={sort}
                height={38}
            />
        </>
    );
}

const keyOf = ({ node }: Distance) => node;
const to = ({ node }: Distance) => pathOf('nodes', node, 'round-trip-time');
const propertiesOf = ({ node }: Distance) => ({ name: [node] });

/** Coordinates from different network segments are not comparable. */
function distancesFrom(node: string, places: readonly NodeCoordinate[]): readonly Distance[] {
    const own = places.find((place) => place.Node === node);
    return own === undefined
        ? []
        : places
              .filter((place) => place.Node !== node && place.Segment === own.Segment)
              .map((place) => ({ node: place.Node, milliseconds: roundTrip(own.Coord, place.Coord) }));
}
