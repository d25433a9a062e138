import { type Change, diff, diffWords, type Span } from './diff';
import type { Token } from './highlight';

/** Arranges a diff in rows. Pure. */

/** A line on one side: its index and its changed spans. */
export interface Cell {
    readonly index: number;
    readonly spans: readonly Span[];
}

export interface Row {
    /** Undefined if the line exists only on the other side. */
    readonly old: Cell | undefined;
    readonly next: Cell | undefined;
    readonly isChanged: boolean;
}

/** A group of rows. Unchanged rows far from any change start out folded. */
export interface Block {
    readonly rows: readonly Row[];
    readonly isFolded: boolean;
}

/** The number of context lines around each change. */
const CONTEXT_LINES = 3;
/** Shorter runs of unchanged lines are not worth folding. */
const MIN_FOLDED = 4;

export function blocksOf(old: readonly string[], next: readonly string[]): readonly Block[] {
    const blocks: Block[] = [];
    let place = 0;
    let shift = 0;
    const equal = (end: number): readonly Row[] =>
        Array.from({ length: end - place }, (_, offset) => ({
            old: { index: place + offset, spans: [] },
            next: { index: place + offset + shift, spans: [] },
            isChanged: false,
        }));
    const changes = diff(old, next);
    for (const change of changes) {
        blocks.push(...fold(equal(change.oldStart), place > 0, true));
        blocks.push({ rows: changedRows(change, old, next), isFolded: false });
        place = change.oldEnd;
        shift = change.newEnd - change.oldEnd;
    }
    blocks.push(...fold(equal(old.length), changes.length > 0, false));
    return blocks.filter(({ rows }) => rows.length > 0);
}

function changedRows(change: Change, old: readonly string[], next: readonly string[]): readonly Row[] {
    const removed = change.oldEnd - change.oldStart;
    const added = change.newEnd - change.newStart;
    return Array.from({ length: Math.max(removed, added) }, (_, offset) => {
        const oldIndex = change.oldStart + offset;
        const newIndex = change.newStart + offset;
        const isPair = offset < removed && offset < added;
        const [oldSpans, newSpans] = isPair ? diffWords(old[oldIndex] ?? '', next[newIndex] ?? '') : [[], []];
        return {
            old: offset < removed ? { index: oldIndex, spans: oldSpans } : undefined,
            next: offset < added ? { index: newIndex, spans: newSpans } : undefined,
            isChanged: true,
        };
    });
}

/** Folds unchanged rows, leaving context next to the preceding and following changes. */
function fold(rows: readonly Row[], isAfter: boolean, isBefore: boolean): readonly Block[] {
    const start = isAfter ? CONTEXT_LINES : 0;
    const end = rows.length - (isBefore ? CONTEXT_LINES : 0);
    if (end - start < MIN_FOLDED) {
        return [{ rows, isFolded: false }];
    }
    return [
        { rows: rows.slice(0, start), isFolded: false },
        { rows: rows.slice(start, end), isFolded: true },
        { rows: rows.slice(end), isFolded: false },
    ];
}

export interface Piece extends Token {
    readonly isChanged: boolean;
}

/** Splits a line's tokens at the boundaries of its changed spans. */
export function cutTokens(tokens: readonly Token[], spans: readonly Span[]): readonly Piece[] {
    const pieces: Piece[] = [];
    let place = 0;
    for (const { text, kind } of tokens) {
        const end = place + text.length;
        const cuts = spans.flat().filter((cut) => cut > place && cut < end);
        for (const [index, cut] of [...cuts, end].entries()) {
            const start = index === 0 ? place : (cuts[index - 1] ?? place);
            const isChanged = spans.some(([from, to]) => start >= from && start < to);
            pieces.push({ text: text.slice(start - place, cut - place), kind, isChanged });
        }
        place = end;
    }
    return pieces;
}
