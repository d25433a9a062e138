/** Indentation behavior of the Tab and Enter keys. Pure. */

/** Replaces a range of the text, then selects from `start` to `end`. */
export interface Edit {
    readonly from: number;
    readonly to: number;
    readonly text: string;
    readonly start: number;
    readonly end: number;
}

/** Detects the indent unit: a tab, or the smallest run of leading spaces. */
export function stepOf(text: string): string {
    const steps = text.slice(0, 20_000).match(/^(?:\t| {2,8}(?=\S))/gm) ?? [];
    return (
        steps.reduce<string | undefined>(
            (least, each) => (least && least.length <= each.length ? least : each),
            undefined,
        ) ?? '  '
    );
}

/** Indents or outdents the selected lines. Without a selection, Tab inserts one indent unit. */
export function shiftLines(text: string, start: number, end: number, isLeft: boolean): Edit {
    const step = stepOf(text);
    if (start === end && !isLeft) {
        return { from: start, to: end, text: step, start: start + step.length, end: start + step.length };
    }
    const from = text.lastIndexOf('\n', start - 1) + 1;
    // A selection that ends at the start of a line does not include that line.
    const lines = text.slice(from, end > from && text[end - 1] === '\n' && end > start ? end - 1 : end).split('\n');
    const to = from + lines.join('\n').length;
    const shifted = lines.map((line) => {
        if (isLeft) {
            return line.startsWith('\t')
                ? line.slice(1)
                : line.replace(new RegExp(`^ {1,${step === '\t' ? 4 : step.length}}`), '');
        }
        return line === '' ? line : step + line;
    });
    const moved = (shifted[0] ?? '').length - (lines[0] ?? '').length;
    const grown = shifted.join('\n').length - (to - from);
    return {
        from,
        to,
        text: shifted.join('\n'),
        start: Math.max(from, start + moved),
        end: Math.max(from, end + grown),
    };
}

/** Inserts a newline with the current indentation, plus one level after an opening bracket or a colon. */
export function breakLine(text: string, start: number, end: number): Edit {
    const line = text.slice(text.lastIndexOf('\n', start - 1) + 1, start);
    const indent = /^[ \t]*/.exec(line)?.[0] ?? '';
    const opens = /[{[(]\s*$|^\s*(?:- )?[\w"'.-]+:\s*$/.test(line);
    const inserted = `\n${indent}${opens ? stepOf(text) : ''}`;
    const place = start + inserted.length;
    return { from: start, to: end, text: inserted, start: place, end: place };
}
