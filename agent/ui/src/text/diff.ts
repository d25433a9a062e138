/** Computes a minimal line diff of two texts. Pure. */

/** Replaces a half-open range of the old list with a range of the new list. Either range may be empty. */
export interface Change {
    readonly oldStart: number;
    readonly oldEnd: number;
    readonly newStart: number;
    readonly newEnd: number;
}

/**
 * Beyond this many edits, a minimal diff takes too long, so everything from the first to the last difference is shown
 * as replaced.
 */
const MAX_CHANGES = 2_000;

/** Returns the changes that turn the old list into the new one, in order. */
export function diff(old: readonly string[], next: readonly string[]): readonly Change[] {
    let start = 0;
    while (start < old.length && start < next.length && old[start] === next[start]) {
        start += 1;
    }
    let oldEnd = old.length;
    let newEnd = next.length;
    while (oldEnd > start && newEnd > start && old[oldEnd - 1] === next[newEnd - 1]) {
        oldEnd -= 1;
        newEnd -= 1;
    }
    if (start === oldEnd && start === newEnd) {
        return [];
    }
    const changes = changesWithin(old.slice(start, oldEnd), next.slice(start, newEnd)).map((change) => ({
        oldStart: change.oldStart + start,
        oldEnd: change.oldEnd + start,
        newStart: change.newStart + start,
        newEnd: change.newEnd + start,
    }));
    const settled: Change[] = [];
    changes.forEach((change, index) => {
        settled.push(settle(change, settled.at(-1), changes[index + 1], old, next));
    });
    return settled;
}

/**
 * The algorithm from E. Myers, "An O(ND) Difference Algorithm and Its Variations". After `steps` insertions and
 * deletions, `reached[diagonal]` is the furthest position in the old list on each diagonal.
 */
function changesWithin(old: readonly string[], next: readonly string[]): readonly Change[] {
    const all = [{ oldStart: 0, oldEnd: old.length, newStart: 0, newEnd: next.length }];
    const most = Math.min(old.length + next.length, MAX_CHANGES);
    const reached = new Int32Array(2 * most + 3);
    const middle = most + 1;
    const history: Int32Array[] = [];
    for (let steps = 0; steps <= most; steps++) {
        history.push(reached.slice(middle - steps - 1, middle + steps + 2));
        for (let diagonal = -steps; diagonal <= steps; diagonal += 2) {
            const below = reached[middle + diagonal + 1] ?? 0;
            const left = reached[middle + diagonal - 1] ?? 0;
            const isInsertion = diagonal === -steps || (diagonal !== steps && left < below);
            let x = isInsertion ? below : left + 1;
            while (x < old.length && x - diagonal < next.length && old[x] === next[x - diagonal]) {
                x += 1;
            }
            reached[middle + diagonal] = x;
            if (x >= old.length && x - diagonal >= next.length) {
                return trace(history, old.length, next.length);
            }
        }
    }
    return all;
}

/** Backtracks from the end through the furthest positions of each step. */
function trace(history: readonly Int32Array[], oldLength: number, newLength: number): readonly Change[] {
    const changes: Change[] = [];
    let x = oldLength;
    let y = newLength;
    for (let steps = history.length - 1; steps > 0; steps--) {
        const reached = history[steps] ?? new Int32Array();
        const at = (diagonal: number) => reached[diagonal + steps + 1] ?? 0;
        const diagonal = x - y;
        const isInsertion = diagonal === -steps || (diagonal !== steps && at(diagonal - 1) < at(diagonal + 1));
        const before = isInsertion ? diagonal + 1 : diagonal - 1;
        const oldStart = at(before);
        const newStart = oldStart - before;
        const oldEnd = isInsertion ? oldStart : oldStart + 1;
        const newEnd = isInsertion ? newStart + 1 : newStart;
        const later = changes[0];
        if (later && later.oldStart === oldEnd && later.newStart === newEnd) {
            changes[0] = { ...later, oldStart, newStart };
        } else {
            changes.unshift({ oldStart, oldEnd, newStart, newEnd });
        }
        x = oldStart;
        y = newStart;
    }
    return changes;
}

/**
 * A pure insertion or deletion can slide up or down among equal lines. Slides it to start at the least indented line,
 * so that it covers a whole block instead of the end of one and the start of the next.
 */
function settle(
    change: Change,
    earlier: Change | undefined,
    later: Change | undefined,
    old: readonly string[],
    next: readonly string[],
): Change {
    const isInsertion = change.oldStart === change.oldEnd;
    if (!isInsertion && change.newStart !== change.newEnd) {
        return change;
    }
    const lines = isInsertion ? next : old;
    const side = isInsertion ? 'new' : 'old';
    const start = change[`${side}Start`];
    const end = change[`${side}End`];
    const first = earlier?.[`${side}End`] ?? 0;
    const last = later?.[`${side}Start`] ?? lines.length;
    let shift = 0;
    while (start + shift > first && lines[start + shift - 1] === lines[end + shift - 1]) {
        shift -= 1;
    }
    let best = shift;
    while (end + shift < last && lines[start + shift] === lines[end + shift]) {
        shift += 1;
        if (indentOf(lines[start + shift]) <= indentOf(lines[start + best])) {
            best = shift;
        }
    }
    return {
        oldStart: change.oldStart + best,
        oldEnd: change.oldEnd + best,
        newStart: change.newStart + best,
        newEnd: change.newEnd + best,
    };
}

function indentOf(line = ''): number {
    return line.trim() === '' ? Number.POSITIVE_INFINITY : line.length - line.trimStart().length;
}

/** A range of characters in a line. */
export type Span = readonly [from: number, to: number];

/**
 * Returns the changed spans in the old and new versions of a line. Returns none if the lines have too little in common.
 */
export function diffWords(old: string, next: string): readonly [readonly Span[], readonly Span[]] {
    if (old.length + next.length > 4_000) {
        return [[], []];
    }
    const oldWords = wordsOf(old);
    const newWords = wordsOf(next);
    const changes = diff(oldWords, newWords);
    const oldSpans = spansOf(oldWords, changes, 'old');
    const newSpans = spansOf(newWords, changes, 'new');
    const changed = lengthOf(oldSpans) + lengthOf(newSpans);
    return changed > 0.7 * (old.trim().length + next.trim().length) ? [[], []] : [oldSpans, newSpans];
}

function wordsOf(line: string): readonly string[] {
    return line.match(/[\p{L}\p{N}]+|\s+|[^\p{L}\p{N}\s]/gu) ?? [];
}

function spansOf(words: readonly string[], changes: readonly Change[], side: 'old' | 'new'): readonly Span[] {
    const places = [0];
    for (const word of words) {
        places.push((places.at(-1) ?? 0) + word.length);
    }
    return changes
        .map((change): Span => [places[change[`${side}Start`]] ?? 0, places[change[`${side}End`]] ?? 0])
        .filter(([from, to]) => from < to);
}

function lengthOf(spans: readonly Span[]): number {
    return spans.reduce((sum, [from, to]) => sum + to - from, 0);
}
