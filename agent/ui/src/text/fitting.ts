/** A tag's padding and the maximum length shown, in characters. */
const FRAME = 3;
const LONGEST = 24;

/** Returns how many tags fit in the given number of characters. The first always fits. Pure. */
export function fitting(tags: readonly string[], room: number): number {
    let used = 0;
    for (const [index, tag] of tags.entries()) {
        used += Math.min(tag.length, LONGEST) + FRAME;
        if (used > room && index > 0) {
            return index;
        }
    }
    return tags.length;
}
