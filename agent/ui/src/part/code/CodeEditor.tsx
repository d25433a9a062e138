import type { JSX, TargetedKeyboardEvent } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { breakLine, type Edit, shiftLines } from '../../text/indent';
import type { Format } from '../../text/languages';
import './code.css';
import { MAX_HIGHLIGHTED } from './painter';
import { useLines } from './useLines';

interface CodeEditorProps {
    /** The accessible name of the editor. */
    readonly label: string;
    readonly text: string;
    readonly format: Format;
    readonly onChange: (text: string) => void;
    readonly autoFocus?: boolean;
}

/**
 * A plain textarea over a highlighted copy of its text. Very long text is not highlighted. Tab indents lines, or moves
 * the focus if pressed after Escape.
 */
export function CodeEditor({ label, text, format, onChange, autoFocus = false }: CodeEditorProps): JSX.Element {
    const area = useRef<HTMLTextAreaElement>(null);
    const isLong = text.length > MAX_HIGHLIGHTED;
    const { lines, numbers } = useLines(isLong ? '' : text, format);
    const leaves = useRef(false);
    const hint = useId();
    useLayoutEffect(() => {
        if (area.current && area.current.value !== text) {
            change(area.current, { from: 0, to: area.current.value.length, text, start: 0, end: 0 });
        }
    }, [text]);
    useLayoutEffect(() => {
        if (autoFocus) {
            area.current?.focus({ preventScroll: true });
            area.current?.setSelectionRange(0, 0);
        }
    }, [autoFocus]);

    const press = (event: TargetedKeyboardEvent<HTMLTextAreaElement>) => {
        const { value, selectionStart, selectionEnd } = event.currentTarget;
        const isPlain = !(event.ctrlKey || event.metaKey || event.altKey || event.isComposing);
        if (event.key === 'Tab' && isPlain && !leaves.current) {
            event.preventDefault();
            change(event.currentTarget, shiftLines(value, selectionStart, selectionEnd, event.shiftKey));
        } else if (event.key === 'Enter' && isPlain && !event.shiftKey) {
            event.preventDefault();
            change(event.currentTarget, breakLine(value, selectionStart, selectionEnd));
        }
        if (event.key !== 'Shift') {
            leaves.current = event.key === 'Escape';
        }
    };
    return (
        <div class={isLong ? 'code code-editor code-long' : 'code code-editor'}>
            <div ref={numbers} class="code-numbers" aria-hidden="true" />
            <pre ref={lines} class="code-lines" aria-hidden="true" />
            <textarea
                ref={area}
                aria-label={label}
                aria-describedby={hint}
                spellcheck={false}
                autocapitalize="off"
                autocomplete="off"
                onInput={(event) => onChange(event.currentTarget.value)}
                onKeyDown={press}
                onBlur={() => {
                    leaves.current = false;
                }}
            />
            <span id={hint} class="visually-hidden">
                Tab indents lines. Press Escape, then Tab, to leave the editor.
            </span>
        </div>
    );
}

/** The largest undoable edit, in characters. Browsers are slow to record larger ones. */
const MAX_UNDOABLE = 100_000;

/** Applies an edit as if it were typed, so that the browser can undo it. */
function change(area: HTMLTextAreaElement, { from, to, text, start, end }: Edit): void {
    const isTyped = area === document.activeElement && to - from < MAX_UNDOABLE && text.length < MAX_UNDOABLE;
    if (isTyped) {
        area.setSelectionRange(from, to);
    }
    if (!isTyped || !document.execCommand(text === '' ? 'delete' : 'insertText', false, text)) {
        area.setRangeText(text, from, to);
        area.dispatchEvent(new Event('input', { bubbles: true }));
    }
    area.setSelectionRange(start, end);
}
