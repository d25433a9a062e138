import { useMemo } from 'preact/hooks';
import { useParameter } from '../../route/router';
import { filterOf, type Properties } from '../../text/match';

type Order<Row> = (a: Row, b: Row) => number;

interface Choices<Row> {
    readonly rows: readonly Row[] | undefined;
    /** The filter text, excluding the terms that the server evaluated. */
    readonly filter: string;
    readonly propertiesOf: (row: Row) => Properties;
    /** Comparators by their name in the `sort` parameter. An unknown name selects the first. */
    readonly orders: Readonly<Record<string, Order<Row>>>;
    readonly sort: string;
    /** An additional row filter. Must be stable across renders. */
    readonly isWanted?: (row: Row) => boolean;
}

/** Filters and sorts rows as the URL specifies. */
export function useRows<Row>({ rows, filter, propertiesOf, orders, sort, isWanted }: Choices<Row>): readonly Row[] {
    return useMemo(() => {
        const matches = filterOf(filter);
        const [name = '', direction] = sort.split(':');
        const found = (rows ?? []).filter(
            (row) => (isWanted?.(row) ?? true) && (filter === '' || matches(propertiesOf(row))),
        );
        const order = orders[name] ?? Object.values(orders)[0];
        found.sort(direction === 'desc' && order ? (a, b) => order(b, a) : order);
        return found;
    }, [rows, filter, propertiesOf, orders, sort, isWanted]);
}

/** Whether a value is in a comma-separated parameter. An empty parameter matches everything. */
export function isAmong(value: string, wanted: string): boolean {
    return wanted === '' || wanted.split(',').includes(value);
}

/** The options of the health filter. */
export const HEALTHS = [
    ['', 'Any health'],
    ['critical,warning', 'Not passing'],
    ['critical', 'Critical'],
    ['warning', 'Warning'],
    ['passing', 'Passing'],
] as const;

export const useSort = (fallback: string) => useParameter('sort', fallback);
