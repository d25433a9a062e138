import { describe, expect, it } from 'vitest';
import { type Choice, choiceOf, compareVersions, compareWhole, initialChoices, mergedText } from './merge';
import { seededRandom } from './seededRandom';

function parts(base: string, theirs: string, mine: string): string[] {
    return compareVersions([...base], [...theirs], [...mine]).map(
        (part) => `${part.by} ${part.theirs.join('')}|${part.mine.join('')}`,
    );
}

describe('a three-way merge', () => {
    it.each([
        ['abc', 'abc', 'abc', ['nobody abc|abc']],
        ['abc', 'aXc', 'abc', ['nobody a|a', 'theirs X|b', 'nobody c|c']],
        ['abc', 'abc', 'aXc', ['nobody a|a', 'mine b|X', 'nobody c|c']],
        ['abcde', 'Xbcde', 'abcdY', ['theirs X|a', 'nobody bcd|bcd', 'mine e|Y']],
        ['abc', 'aXc', 'aYc', ['nobody a|a', 'both X|Y', 'nobody c|c']],
        ['abc', 'aXc', 'aXc', ['nobody a|a', 'nobody X|X', 'nobody c|c']],
        ['ab', 'aXb', 'aYb', ['nobody a|a', 'both X|Y', 'nobody b|b']],
        ['abcd', 'aXd', 'abYd', ['nobody a|a', 'both X|bY', 'nobody d|d']],
        ['', 'X', '', ['theirs X|']],
        ['abc', '', 'abc', ['theirs |abc']],
    ])('of base %j with %j and %j', (base, theirs, mine, expected) => {
        expect(parts(base, theirs, mine)).toEqual(expected);
    });

    it('can reconstruct both versions and never loses a one-sided change', () => {
        const fraction = seededRandom();
        const random = (limit: number) => Math.floor(fraction() * limit);
        for (let round = 0; round < 500; round++) {
            const lines = () => Array.from({ length: random(10) }, () => String(random(4)));
            const [base, theirs, mine] = [lines(), lines(), lines()];
            const found = compareVersions(base, theirs, mine);
            expect(mergedText(found, () => 'theirs')).toBe(theirs.join('\n'));
            expect(mergedText(found, () => 'mine')).toBe(mine.join('\n'));
            const alone = compareVersions(base, theirs, base);
            expect(mergedText(alone, (part) => choiceOf(part, new Map()))).toBe(theirs.join('\n'));
            expect(alone.some(({ by }) => by === 'both' || by === 'mine')).toBe(false);
        }
    });
});

describe('a second write during a merge', () => {
    it('keeps the choices for lines that it leaves alone, and never settles a new conflict', () => {
        const fraction = seededRandom();
        const seen = new Set<string>();
        for (let round = 0; round < 500; round++) {
            // Each slot is a line that a side may replace with up to two others. Fixed lines keep the slots apart.
            const edit = (slots: readonly string[][], mark: string) =>
                slots.map((lines, slot) =>
                    fraction() < 0.4
                        ? Array.from({ length: Math.floor(fraction() * 3) }, (_, line) => `${mark}${slot}.${line}`)
                        : lines,
                );
            const text = (slots: readonly string[][]) => slots.flatMap((lines, slot) => [`fixed${slot}`, ...lines]);
            const base = Array.from({ length: 6 }, (_, slot) => [`base${slot}`]);
            const [first, mine] = [edit(base, 'first'), edit(base, 'mine')];
            const second = edit(first, 'second');
            const at = (slots: readonly string[][], slot: number) => String(slots[slot]);
            const slotsOf = (theirs: readonly string[][]) =>
                [...base.keys()].filter((slot) => at(theirs, slot) !== at(mine, slot));
            const partsOf = (theirs: readonly string[][]) => compareVersions(text(base), text(theirs), text(mine));
            const open = (theirs: readonly string[][]) => partsOf(theirs).filter(({ by }) => by !== 'nobody');

            const picks = base.map((): Choice => (fraction() < 0.5 ? 'theirs' : 'mine'));
            const choices = new Map(
                open(first).map(({ id }, position) => [id, picks[slotsOf(first)[position] as number] as Choice]),
            );
            const expected = slotsOf(second).map((slot) => {
                if (at(second, slot) === at(first, slot)) {
                    return picks[slot];
                }
                return at(mine, slot) === at(base, slot) ? 'theirs' : undefined;
            });
            expect(open(second).map((part) => choiceOf(part, choices))).toEqual(expected);
            for (const each of expected) {
                seen.add(String(each));
            }
        }
        expect(seen.size).toBe(3);
    });

    it('asks again about flags that both sides changed', () => {
        const choices = initialChoices([compareWhole('flags', '0', '3', '2')]);
        expect(choiceOf(compareWhole('flags', '0', '3', '2'), choices)).toBe('mine');
        expect(choiceOf(compareWhole('flags', '0', '4', '2'), choices)).toBeUndefined();
    });
});

it.each([
    ['0', '3', '2', 'both'],
    ['0', '3', '0', 'theirs'],
    ['0', '0', '2', 'mine'],
    ['0', '2', '2', 'nobody'],
])('flags %s that became %s and %s were changed by %s', (base, theirs, mine, by) => {
    expect(compareWhole('flags', base, theirs, mine).by).toBe(by);
});
