interface TextRange {
    readonly at: number;
    readonly end: number;
}

const NAME = 'code-error';

/**
 * Underlines ranges of line-by-line text with the CSS Highlight API, if available, without changing the DOM. Returns a
 * function that removes the underlines.
 */
export function underline(lines: Element, text: string, textRanges: readonly TextRange[]): (() => void) | undefined {
    if (!('highlights' in CSS)) {
        return undefined;
    }
    const ranges = textRanges.map(({ at, end }) => {
        const range = document.createRange();
        range.setStart(...pointAt(lines, text, at));
        range.setEnd(...pointAt(lines, text, Math.min(end, text.length)));
        return range;
    });
    CSS.highlights.set(NAME, new Highlight(...ranges));
    return () => CSS.highlights.delete(NAME);
}

/** Returns the DOM node and offset for a position in the text. */
function pointAt(lines: Element, text: string, at: number): [Node, number] {
    const before = text.slice(0, at).split('\n');
    const line = lines.children[before.length - 1] ?? lines;
    let rest = before.at(-1)?.length ?? 0;
    const words = document.createTreeWalker(line, NodeFilter.SHOW_TEXT);
    for (let node = words.nextNode(); node !== null; node = words.nextNode()) {
        const length = node.textContent?.length ?? 0;
        if (rest <= length) {
            return [node, rest];
        }
        rest -= length;
    }
    return [line, 0];
}
