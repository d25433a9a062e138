import { describe, expect, it } from 'vitest';
import { type Change, diff, diffWords } from './diff';
import { seededRandom } from './seededRandom';

function apply(old: readonly string[], next: readonly string[], changes: readonly Change[]): string[] {
    const result: string[] = [];
    let place = 0;
    for (const change of changes) {
        result.push(...old.slice(place, change.oldStart), ...next.slice(change.newStart, change.newEnd));
        place = change.oldEnd;
    }
    return [...result, ...old.slice(place)];
}

function costOf(changes: readonly Change[]): number {
    return changes.reduce((sum, each) => sum + each.oldEnd - each.oldStart + each.newEnd - each.newStart, 0);
}

/** The length of the longest common subsequence, computed the slow way as an oracle. */
function common(old: readonly string[], next: readonly string[]): number {
    let row = new Array<number>(next.length + 1).fill(0);
    for (const each of old) {
        const later = [0];
        next.forEach((other, index) => {
            later.push(each === other ? (row[index] ?? 0) + 1 : Math.max(row[index + 1] ?? 0, later[index] ?? 0));
        });
        row = later;
    }
    return row.at(-1) ?? 0;
}

describe('diff', () => {
    it('finds a minimal edit script', () => {
        const fraction = seededRandom();
        const random = (limit: number) => Math.floor(fraction() * limit);
        for (let round = 0; round < 500; round++) {
            const lines = () => Array.from({ length: random(14) }, () => ' '.repeat(random(3)) + random(4));
            const old = lines();
            const next = lines();
            const changes = diff(old, next);
            expect(apply(old, next, changes)).toEqual(next);
            expect(costOf(changes)).toBe(old.length + next.length - 2 * common(old, next));
        }
    });

    it('aligns changes with whole blocks', () => {
        const block = (name: string) => ['{', `  ${name}`, '},'];
        const old = [...block('a'), ...block('c')];
        const next = [...block('a'), ...block('b'), ...block('c')];
        expect(diff(old, next)).toEqual([{ oldStart: 3, oldEnd: 3, newStart: 3, newEnd: 6 }]);
        expect(diff(next, old)).toEqual([{ oldStart: 3, oldEnd: 6, newStart: 3, newEnd: 3 }]);
    });

    it('terminates for inputs with nothing in common', () => {
        const old = Array.from({ length: 20_000 }, (_, index) => `a${index}`);
        const next = old.map((line) => `b${line}`);
        expect(diff(old, next)).toEqual([{ oldStart: 0, oldEnd: 20_000, newStart: 0, newEnd: 20_000 }]);
    });
});

describe('diffWords', () => {
    it('finds the changed words', () => {
        expect(diffWords('port = 8080 # web', 'port = 9090 # web')).toEqual([[[7, 11]], [[7, 11]]]);
        expect(diffWords('a: [1]', 'a: [1, 2]')).toEqual([[], [[5, 8]]]);
    });

    it('finds nothing when the lines have little in common', () => {
        expect(diffWords('port = 8080', 'name: "x"')).toEqual([[], []]);
    });
});
