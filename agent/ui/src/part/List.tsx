import type { ComponentChildren, JSX, TargetedKeyboardEvent } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Link } from '../route/router';
import './List.css';
import { useNarrow } from './useNarrow';

export interface Column<Row> {
    readonly name: string;
    /** A CSS grid track size, such as `2fr` or `120px`. */
    readonly width: string;
    readonly cell: (row: Row) => ComponentChildren;
    /** The column's name in the `sort` parameter, without a direction. Omit it if the column is not sortable. */
    readonly sort?: string;
    /** Whether the column also appears on phones. The first column always does. */
    readonly onPhone?: boolean;
}

interface ListProps<Row> {
    /** The accessible name of the list. */
    readonly label: string;
    readonly rows: readonly Row[];
    readonly columns: readonly Column<Row>[];
    readonly keyOf: (row: Row) => string;
    /** Returns a row's link target, or undefined if it has none. */
    readonly to?: (row: Row) => string | undefined;
    /** The key of the row that is shown next to the list. */
    readonly current?: string | undefined;
    /** The value of the `sort` parameter, such as `Name:asc`, and its setter. */
    readonly sort?: [string, (value: string) => void];
    /** Row heights in pixels. A fixed height keeps scrolling fast for any number of rows. */
    readonly height?: number;
    readonly heightOnPhone?: number;
    /** On phones, up to two lines below the columns that use the full width. */
    readonly detailOnPhone?: ((row: Row) => ComponentChildren) | undefined;
}

/** The number of extra rows rendered above and below the viewport. */
const OVERSCAN = 8;

/**
 * Rows are added and removed in blocks of this size. Smaller blocks would render on every scroll step, and larger ones
 * would take longer than a frame.
 */
const BLOCK = 4;

interface Span {
    readonly from: number;
    readonly to: number;
}

/**
 * A virtualized table. Renders only the visible rows, or all rows when printing. The arrow keys, J and K move between
 * rows, and Enter opens one. The visible rows stay in place when rows above them are added or removed.
 */
export function List<Row>(props: ListProps<Row>): JSX.Element {
    const { rows, columns, keyOf, label, to, sort, current } = props;
    const isNarrow = useNarrow();
    const height = isNarrow ? (props.heightOnPhone ?? 60) : (props.height ?? 44);
    const body = useRef<HTMLDivElement>(null);
    const [span, setSpan] = useState<Span>({ from: 0, to: 40 });
    const anchor = useRef<{ key: string; index: number } | undefined>(undefined);
    const wanted = useRef<number | undefined>(undefined);

    useLayoutEffect(() => {
        const measure = () => {
            const top = body.current?.getBoundingClientRect().top ?? 0;
            const first = Math.max(0, Math.floor(-top / height));
            const from = Math.max(0, Math.floor((first - OVERSCAN) / BLOCK) * BLOCK);
            const below = (window.innerHeight - top) / height + OVERSCAN;
            const end = Math.min(rows.length, Math.ceil(below / BLOCK) * BLOCK);
            const row = rows[first];
            anchor.current = top < 0 && row !== undefined ? { key: keyOf(row), index: first } : undefined;
            setSpan((old) => (old.from === from && old.to === end ? old : { from, to: end }));
        };
        const held = anchor.current;
        const heldRow = held && rows[held.index];
        if (held && (heldRow === undefined || keyOf(heldRow) !== held.key)) {
            const index = rows.findIndex((row) => keyOf(row) === held.key);
            if (index >= 0) {
                window.scrollBy({ top: (index - held.index) * height, behavior: 'instant' });
            }
        }
        measure();
        const showAll = () => setSpan({ from: 0, to: rows.length });
        window.addEventListener('scroll', measure, { passive: true });
        window.addEventListener('resize', measure);
        window.addEventListener('beforeprint', showAll);
        window.addEventListener('afterprint', measure);
        return () => {
            window.removeEventListener('scroll', measure);
            window.removeEventListener('resize', measure);
            window.removeEventListener('beforeprint', showAll);
            window.removeEventListener('afterprint', measure);
        };
    }, [rows, height, keyOf]);

    useLayoutEffect(() => {
        if (wanted.current !== undefined) {
            const row = body.current?.querySelector<HTMLElement>(`[data-index="${wanted.current}"] a`);
            if (row) {
                wanted.current = undefined;
                row.focus({ preventScroll: true });
            }
        }
    });

    const move = (event: TargetedKeyboardEvent<HTMLDivElement>) => {
        const step = STEPS[event.key];
        const row = (event.target as HTMLElement).closest<HTMLElement>('[data-index]');
        if (step === undefined || row === null || event.ctrlKey || event.metaKey || event.altKey) {
            return;
        }
        event.preventDefault();
        const index = Math.min(rows.length - 1, Math.max(0, Number(row.dataset.index) + step));
        wanted.current = index;
        reveal(body.current, index, height);
        setSpan((old) => ({ from: Math.min(old.from, index), to: Math.max(old.to, index + 1) }));
    };

    const shown = isNarrow ? columns.filter((column, index) => index === 0 || column.onPhone) : columns;
    const grid = { gridTemplateColumns: shown.map((column) => column.width).join(' ') };
    // Scrolling and live updates leave most visible rows unchanged, so cache their elements to skip diffing them.
    // biome-ignore lint/correctness/useExhaustiveDependencies: these affect every row
    const drawn = useMemo(
        () => new Map<number, { row: Row; element: JSX.Element }>(),
        [columns, keyOf, to, current, height, props.detailOnPhone, isNarrow],
    );
    const last = Math.min(span.to, rows.length);
    const from = Math.min(span.from, last);
    for (const index of drawn.keys()) {
        if (index < from || index >= last) {
            drawn.delete(index);
        }
    }
    return (
        <div class="list card" role="table" aria-label={label} aria-rowcount={rows.length + 1}>
            <div class="list-head" role="row" aria-rowindex={1} style={grid}>
                {shown.map((column) => (
                    <Head key={column.name} column={column} {...(sort && { sort })} />
                ))}
            </div>
            <div
                ref={body}
                role="rowgroup"
                class="list-body"
                style={{ height: `${rows.length * height}px` }}
                onKeyDown={move}
            >
                {rows.slice(from, last).map((row, offset) => {
                    const index = from + offset;
                    const old = drawn.get(index);
                    if (old !== undefined && old.row === row) {
                        return old.element;
                    }
                    const isCurrent = keyOf(row) === current;
                    const target = to?.(row);
                    const detail = isNarrow && props.detailOnPhone?.(row);
                    const element = (
                        <div
                            key={keyOf(row)}
                            class={isCurrent ? 'list-row current' : 'list-row'}
                            role="row"
                            aria-rowindex={index + 2}
                            data-index={index}
                            style={{ ...grid, top: `${index * height}px`, height: `${height}px` }}
                        >
                            {shown.map((column, place) => (
                                <div key={column.name} role="cell" class="list-cell">
                                    {place === 0 && target !== undefined ? (
                                        <Link
                                            to={target}
                                            class="list-link"
                                            aria-current={isCurrent ? 'page' : undefined}
                                        >
                                            {column.cell(row)}
                                        </Link>
                                    ) : (
                                        column.cell(row)
                                    )}
                                </div>
                            ))}
                            {detail && (
                                <div role="cell" class="list-detail clamp soft">
                                    {detail}
                                </div>
                            )}
                        </div>
                    );
                    drawn.set(index, { row, element });
                    return element;
                })}
            </div>
        </div>
    );
}

const STEPS: Readonly<Record<string, number>> = {
    ArrowDown: 1,
    j: 1,
    ArrowUp: -1,
    k: -1,
    Home: Number.NEGATIVE_INFINITY,
    End: Number.POSITIVE_INFINITY,
};

/** Scrolls just enough to make a row visible below the top bar. */
function reveal(body: HTMLElement | null, index: number, height: number): void {
    const top = (body?.getBoundingClientRect().top ?? 0) + index * height;
    const ceiling = 120;
    const floor = window.innerHeight - 24;
    const distance = top < ceiling ? top - ceiling : Math.max(0, top + height - floor);
    window.scrollBy({ top: distance, behavior: 'instant' });
}

interface HeadProps<Row> {
    readonly column: Column<Row>;
    readonly sort?: [string, (value: string) => void];
}

function Head<Row>({ column, sort }: HeadProps<Row>): JSX.Element {
    if (column.sort === undefined || sort === undefined) {
        return (
            <div role="columnheader" class="list-cell">
                {column.name}
            </div>
        );
    }
    const [value, setSort] = sort;
    const [name, direction] = value.split(':');
    const isSorted = name === column.sort;
    const isAscending = isSorted && direction !== 'desc';
    return (
        <div
            role="columnheader"
            class="list-cell"
            aria-sort={isSorted ? (isAscending ? 'ascending' : 'descending') : 'none'}
        >
            <button type="button" onClick={() => setSort(`${column.sort}:${isAscending ? 'desc' : 'asc'}`)}>
                {column.name}
                <span aria-hidden="true">{isSorted ? (isAscending ? ' ↑' : ' ↓') : ''}</span>
            </button>
        </div>
    );
}
