import { highlightLine, type Line, type Open, type Token } from '../../text/highlight';
import type { Format } from '../../text/languages';

/** Text with more characters gets no highlighting or line numbers. Browsers are too slow with that many elements. */
export const MAX_HIGHLIGHTED = 100_000;

/** Renders text with one element per line. Updates only the lines that changed, so typing in a long text stays fast. */
export class Painter {
    private lines: readonly string[] = [];
    /** The tokenizer state at the end of each line. */
    private opens: (Open | undefined)[] = [];
    private format: Format = 'text';

    constructor(private readonly element: HTMLElement) {}

    paint(text: string, format: Format): void {
        const lines = text.split('\n');
        const isNewFormat = format !== this.format;
        const most = isNewFormat ? 0 : Math.min(lines.length, this.lines.length);
        let start = 0;
        while (start < most && lines[start] === this.lines[start]) {
            start += 1;
        }
        let same = 0;
        while (same < most - start && lines[lines.length - 1 - same] === this.lines[this.lines.length - 1 - same]) {
            same += 1;
        }
        const oldEnd = this.lines.length - same;
        const end = lines.length - same;
        const before = this.opens[oldEnd - 1];
        this.format = format;
        this.lines = lines;
        this.replace(start, oldEnd, end);
        this.follow(end, before);
    }

    /** Replaces a range of lines. Reuses line elements, which is much cheaper than creating new ones. */
    private replace(start: number, oldEnd: number, end: number): void {
        const kept = Math.min(oldEnd, end);
        const fresh: HTMLElement[] = [];
        const opens: (Open | undefined)[] = [];
        let open = this.opens[start - 1];
        for (let index = start; index < end; index++) {
            const line = this.mark(index, open);
            open = line.open;
            opens.push(open);
            if (index < kept) {
                this.element.children[index]?.replaceChildren(...wordsOf(line.tokens));
            } else {
                const element = document.createElement('div');
                element.append(...wordsOf(line.tokens));
                fresh.push(element);
            }
        }
        if (oldEnd > kept) {
            const range = document.createRange();
            range.setStart(this.element, kept);
            range.setEnd(this.element, oldEnd);
            range.deleteContents();
        }
        if (fresh.length > 0) {
            const later = this.element.children[kept];
            later ? later.before(...fresh) : this.element.append(...fresh);
        }
        this.opens = [...this.opens.slice(0, start), ...opens, ...this.opens.slice(oldEnd)];
    }

    /** Unchanged lines must be highlighted again if an earlier comment or string now starts or ends elsewhere. */
    private follow(start: number, before: Open | undefined): void {
        let old = before;
        for (let index = start; index < this.lines.length && this.opens[index - 1]?.id !== old?.id; index++) {
            const line = this.mark(index, this.opens[index - 1]);
            old = this.opens[index];
            this.opens[index] = line.open;
            this.element.children[index]?.replaceChildren(...wordsOf(line.tokens));
        }
    }

    private mark(index: number, open: Open | undefined): Line {
        return highlightLine(this.lines[index] ?? '', this.format, open);
    }
}

function wordsOf(tokens: readonly Token[]): (Node | string)[] {
    return tokens.map(({ text, kind }) => {
        if (kind === undefined) {
            return text;
        }
        const word = document.createElement('span');
        word.className = `code-${kind}`;
        word.textContent = text;
        return word;
    });
}
