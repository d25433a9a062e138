import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { blocksOf, type Cell, cutTokens, type Row } from '../../text/diffRows';
import { highlightLines, type Token } from '../../text/highlight';
import type { Format } from '../../text/languages';
import { useNarrow } from '../useNarrow';
import './code.css';
import './DiffView.css';
import { MAX_HIGHLIGHTED } from './painter';

interface DiffViewProps {
    readonly before: string;
    readonly after: string;
    readonly format: Format;
    /** The labels of the two sides. */
    readonly names: readonly [string, string];
}

/** Rows beyond this limit are rendered only on request. */
const MAX_ROWS = 1_500;

/** Shows a diff side by side, or unified on a phone. */
export function DiffView({ before, after, format, names }: DiffViewProps): JSX.Element {
    const isNarrow = useNarrow();
    const old = useMemo(() => lines(before, format), [before, format]);
    const next = useMemo(() => lines(after, format), [after, format]);
    const blocks = useMemo(() => blocksOf(split(before), split(after)), [before, after]);
    const [opened, setOpened] = useState<ReadonlySet<number>>(new Set());
    const [isWhole, setWhole] = useState(false);
    let room = isWhole ? Number.POSITIVE_INFINITY : MAX_ROWS;
    const columns = isNarrow ? 2 : 4;
    return (
        <table class="diff">
            <colgroup>
                {Array.from({ length: columns }, (_, index) => (
                    <col key={index} class={index % 2 === 0 ? 'diff-numbers' : undefined} />
                ))}
            </colgroup>
            <thead>
                <tr>
                    {isNarrow ? (
                        <th colSpan={2}>
                            − {names[0]}, + {names[1]}
                        </th>
                    ) : (
                        names.map((name) => (
                            <th key={name} colSpan={2}>
                                {name}
                            </th>
                        ))
                    )}
                </tr>
            </thead>
            {blocks.map(({ rows, isFolded }, index) => {
                if (isFolded && !opened.has(index)) {
                    return (
                        <tbody key={index}>
                            <tr>
                                <td colSpan={columns} class="diff-fold">
                                    <button type="button" onClick={() => setOpened(new Set([...opened, index]))}>
                                        Show {rows.length.toLocaleString('en')} unchanged lines
                                    </button>
                                </td>
                            </tr>
                        </tbody>
                    );
                }
                const shown = rows.slice(0, Math.max(0, room));
                room -= rows.length;
                return <tbody key={index}>{isNarrow ? below(shown, old, next) : beside(shown, old, next)}</tbody>;
            })}
            {room < 0 && (
                <tbody>
                    <tr>
                        <td colSpan={columns} class="diff-fold">
                            <button type="button" onClick={() => setWhole(true)}>
                                Show {(-room).toLocaleString('en')} more lines
                            </button>
                        </td>
                    </tr>
                </tbody>
            )}
        </table>
    );
}

const split = (text: string) => (text === '' ? [] : text.split('\n'));

type Lines = readonly (readonly Token[])[];

function lines(text: string, format: Format): Lines {
    return highlightLines(text.split('\n'), text.length > MAX_HIGHLIGHTED ? 'text' : format).map(
        ({ tokens }) => tokens,
    );
}

function beside(rows: readonly Row[], old: Lines, next: Lines): readonly JSX.Element[] {
    return rows.map((row) => (
        <tr key={`${row.old?.index}:${row.next?.index}`}>
            <Side cell={row.old} lines={old} change={row.isChanged ? 'removed' : ''} />
            <Side cell={row.next} lines={next} change={row.isChanged ? 'added' : ''} />
        </tr>
    ));
}

/** On a phone, all removed lines come before all added lines. */
function below(rows: readonly Row[], old: Lines, next: Lines): readonly JSX.Element[] {
    const line = (cell: Cell, from: Lines, change: '' | 'removed' | 'added') => (
        <tr key={`${change}${cell.index}`}>
            <Side cell={cell} lines={from} change={change} />
        </tr>
    );
    return [
        ...rows.flatMap((row) => (row.isChanged && row.old ? line(row.old, old, 'removed') : [])),
        ...rows.flatMap((row) => (row.next ? line(row.next, next, row.isChanged ? 'added' : '') : [])),
    ];
}

interface SideProps {
    readonly cell: Cell | undefined;
    readonly lines: Lines;
    readonly change: '' | 'removed' | 'added';
}

const SIGNS = { '': '', removed: '−', added: '+' } as const;

function Side({ cell, lines, change }: SideProps): JSX.Element {
    if (cell === undefined) {
        return <td colSpan={2} class="diff-none" />;
    }
    return (
        <>
            <td class={`diff-number ${change}`}>{cell.index + 1}</td>
            <td class={`diff-text ${change}`} data-sign={SIGNS[change]}>
                {cutTokens(lines[cell.index] ?? [], cell.spans).map(({ text, kind, isChanged }, index) => (
                    <span key={index} class={`${kind ? `code-${kind}` : ''} ${isChanged ? 'diff-word' : ''}`}>
                        {change === '' ? text : text.replace(/\r$/, '\\r')}
                    </span>
                ))}
            </td>
        </>
    );
}
