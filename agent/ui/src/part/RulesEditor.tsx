import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Diagnostic } from '../text/hcl';
import { checkRules, placeOf } from '../text/rules';
import { CodeEditor } from './code/CodeEditor';
import { underline } from './code/underline';
import './RulesEditor.css';

interface RulesEditorProps {
    /** The accessible name of the editor. */
    readonly label: string;
    readonly value: string;
    readonly onChange: (value: string) => void;
}

/** The debounce delay before validation in milliseconds, so that a half-typed word is not reported. */
const DEBOUNCE_MS = 400;

/** The maximum number of diagnostics shown. More would hide the text. */
const SHOWN = 8;

/** An editor for policy rules that validates as the user types. */
export function RulesEditor({ label, value, onChange }: RulesEditorProps): JSX.Element {
    const element = useRef<HTMLDivElement>(null);
    const [settled, setSettled] = useState(value);
    useEffect(() => {
        const timer = setTimeout(() => setSettled(value), DEBOUNCE_MS);
        return () => clearTimeout(timer);
    }, [value]);
    const diagnostics = useMemo(() => checkRules(settled), [settled]);
    const isSettled = settled === value;
    useEffect(() => {
        const lines = element.current?.querySelector('.code-lines');
        return lines && isSettled ? underline(lines, settled, diagnostics) : undefined;
    }, [diagnostics, settled, isSettled]);
    const show = (diagnostic: Diagnostic) => {
        const area = element.current?.querySelector('textarea');
        area?.focus();
        area?.setSelectionRange(diagnostic.at, diagnostic.end);
    };
    return (
        <div ref={element} class="rules-editor">
            <CodeEditor label={label} text={value} format="hcl" onChange={onChange} />
            <ul class="rules-diagnostics" role="status">
                {diagnostics.slice(0, SHOWN).map((diagnostic) => (
                    <li key={`${diagnostic.at} ${diagnostic.message}`} class={diagnostic.isHint ? 'hint' : undefined}>
                        <button type="button" onClick={() => show(diagnostic)}>
                            <span class="place">{placeText(settled, diagnostic)}</span>
                            <span class="text">{diagnostic.message}</span>
                        </button>
                    </li>
                ))}
            </ul>
        </div>
    );
}

function placeText(text: string, diagnostic: Diagnostic): string {
    const { line, column } = placeOf(text, diagnostic.at);
    return `Line ${line}, column ${column}`;
}
