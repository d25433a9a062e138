import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Format } from '../../text/languages';
import { Painter } from './painter';

/** Line numbers are rendered this many pixels beyond the viewport. */
const OVERSCAN = 200;

interface Lines {
    readonly lines: { current: HTMLPreElement | null };
    readonly numbers: { current: HTMLDivElement | null };
}

/**
 * Renders text in one element and its line numbers in another. Wrapped lines vary in height, so the numbers are
 * positioned next to the visible lines.
 */
export function useLines(text: string, format: Format): Lines {
    const lines = useRef<HTMLPreElement>(null);
    const numbers = useRef<HTMLDivElement>(null);
    const painter = useRef<Painter>(undefined);
    useLayoutEffect(() => {
        if (lines.current) {
            painter.current ??= new Painter(lines.current);
            painter.current.paint(text, format);
            numberLines(lines.current, numbers.current);
        }
    }, [text, format]);
    useLayoutEffect(() => {
        const number = () => numberLines(lines.current, numbers.current);
        const size = new ResizeObserver(number);
        if (lines.current) {
            size.observe(lines.current);
        }
        // The capture phase sees scroll events from any ancestor.
        document.addEventListener('scroll', number, { capture: true, passive: true });
        return () => {
            size.disconnect();
            document.removeEventListener('scroll', number, { capture: true });
        };
    }, []);
    return { lines, numbers };
}

function numberLines(lines: HTMLElement | null, numbers: HTMLElement | null): void {
    if (lines === null || numbers === null) {
        return;
    }
    const all = lines.children;
    const top = lines.getBoundingClientRect().top;
    const place = (index: number) => (all[index] as HTMLElement).offsetTop;
    let first = 0;
    let end = all.length - 1;
    while (first < end) {
        const middle = (first + end + 1) >> 1;
        if (place(middle) + top <= -OVERSCAN) {
            first = middle;
        } else {
            end = middle - 1;
        }
    }
    const places: number[] = [];
    for (let index = first; index < all.length && place(index) + top < window.innerHeight + OVERSCAN; index++) {
        places.push(place(index));
    }
    // Most events come from the page scrolling past short texts. Rewriting the same numbers would force a full layout
    // for each text.
    const shown = `${first}:${places.join()}`;
    if (numbers.dataset.shown !== shown) {
        numbers.dataset.shown = shown;
        numbers.replaceChildren(...places.map((top, offset) => numberAt(first + offset + 1, top)));
    }
}

function numberAt(line: number, top: number): HTMLElement {
    const number = document.createElement('span');
    number.textContent = String(line);
    number.style.top = `${top}px`;
    return number;
}
