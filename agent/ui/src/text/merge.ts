import { type Change, diff } from './diff';

/** A three-way merge of two versions with a common base. Pure. */

/** The side that changed a part of the text. `both` means conflicting changes to the same lines. */
export type Author = 'nobody' | 'theirs' | 'mine' | 'both';

export interface Part {
    /** Stays the same as long as the part has the same place in the base and the same lines from them. */
    readonly id: string;
    readonly by: Author;
    readonly theirs: readonly string[];
    readonly mine: readonly string[];
}

/** Splits the text into ordered parts that neither, one or both sides changed. */
export function compareVersions(
    base: readonly string[],
    theirs: readonly string[],
    mine: readonly string[],
): readonly Part[] {
    const parts: Part[] = [];
    const left = new Side(theirs, diff(base, theirs));
    const right = new Side(mine, diff(base, mine));
    let place = 0;
    while (place < base.length || left.next !== undefined || right.next !== undefined) {
        const start = Math.min(left.next?.oldStart ?? base.length, right.next?.oldStart ?? base.length);
        if (start > place) {
            const same = base.slice(place, start);
            parts.push({ id: `${place}`, by: 'nobody', theirs: same, mine: same });
        }
        if (left.next === undefined && right.next === undefined) {
            break;
        }
        // Adjacent changes are merged into one part, because their order is ambiguous.
        let end = start;
        for (let before = -1; end > before;) {
            before = end;
            end = left.takeUntil(right.takeUntil(end));
        }
        const theirs = left.taken(start, end);
        const mine = right.taken(start, end);
        const id = JSON.stringify([start, end, theirs]);
        parts.push({ id, by: isEqual(theirs, mine) ? 'nobody' : authorOf(left, right), theirs, mine });
        left.close();
        right.close();
        place = end;
    }
    return parts;
}

function isEqual(a: readonly string[], b: readonly string[]): boolean {
    return a.length === b.length && a.every((line, index) => line === b[index]);
}

function authorOf(theirs: Side, mine: Side): Author {
    if (theirs.isUntouched) {
        return 'mine';
    }
    return mine.isUntouched ? 'theirs' : 'both';
}

/** One version and a cursor into its changes. */
class Side {
    private index = 0;
    private first = 0;

    constructor(
        private readonly lines: readonly string[],
        private readonly changes: readonly Change[],
    ) {}

    get next(): Change | undefined {
        return this.changes[this.index];
    }

    get isUntouched(): boolean {
        return this.index === this.first;
    }

    /** Consumes the changes that start at or before a position in the base. Returns where they end. */
    takeUntil(place: number): number {
        let end = place;
        while (this.next !== undefined && this.next.oldStart <= end) {
            end = Math.max(end, this.next.oldEnd);
            this.index += 1;
        }
        return end;
    }

    /** Returns this version's lines for a base range whose changes have been consumed. */
    taken(start: number, end: number): readonly string[] {
        return this.lines.slice(start + this.shiftBefore(this.first), end + this.shiftBefore(this.index));
    }

    close(): void {
        this.first = this.index;
    }

    /** The number of lines that this version has gained over the base before a given change. */
    private shiftBefore(index: number): number {
        const before = this.changes[index - 1];
        return before === undefined ? 0 : before.newEnd - before.oldEnd;
    }
}

/** Compares a property that cannot be merged by lines, such as the flags. */
export function compareWhole(name: string, base: string, theirs: string, mine: string): Part {
    const changer = mine === base ? 'theirs' : theirs === base ? 'mine' : 'both';
    return { id: `${name} ${theirs}`, by: theirs === mine ? 'nobody' : changer, theirs: [theirs], mine: [mine] };
}

export type Choice = 'theirs' | 'mine';

/** The user's choices by part ID. A position would not do, because another write adds and removes parts. */
export type Choices = ReadonlyMap<string, Choice>;

/** Preselects the user's side of the conflicts that they are first shown. */
export function initialChoices(parts: readonly Part[]): Choices {
    return new Map(parts.filter(({ by }) => by === 'both').map(({ id }) => [id, 'mine']));
}

/** Returns the side to keep, or undefined for a conflict that is new since the choices were made. */
export function choiceOf({ id, by }: Part, choices: Choices): Choice | undefined {
    return choices.get(id) ?? (by === 'both' ? undefined : by === 'theirs' ? 'theirs' : 'mine');
}

/** Builds the merged text from the side chosen for each part. */
export function mergedText(parts: readonly Part[], choose: (part: Part) => Choice | undefined): string {
    return parts.flatMap((part) => part[choose(part) ?? 'mine']).join('\n');
}
