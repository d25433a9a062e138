import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Fault } from '../text/hcl';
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
const SETTLE = 400;

/** The maximum number of diagnostics shown. More would hide the text. */
const SHOWN = 8;

/** An editor for policy rules that validates as the user types. */
export function RulesEditor({ label, value, onChange }: RulesEditorProps): JSX.Element {
    const element = useRef<HTMLDivElement>(null);
    const [settled, setSettled] = useState(value);
    useEffect(() => {
        const timer = setTimeout(() => setSettled(value), SETTLE);
        return () => clearTimeout(timer);
    }, [value]);
    const faults = useMemo(() => checkRules(settled), [settled]);
    const isSettled = settled === value;
    useEffect(() => {
        const lines = element.current?.querySelector('.code-lines');
        return lines && isSettled ? underline(lines, settled, faults) : undefined;
    }, [faults, settled, isSettled]);
    const show = (fault: Fault) => {
        const area = element.current?.querySelector('textarea');
        area?.focus();
        area?.setSelectionRange(fault.at, fault.end);
    };
    return (
        <div ref={element} class="rules-editor">
            <CodeEditor label={label} text={value} format="hcl" onChange={onChange} />
            <ul class="rules-faults" role="status">
                {faults.slice(0, SHOWN).map((fault) => (
                    <li key={`${fault.at} ${fault.message}`} class={fault.isHint ? 'hint' : undefined}>
                        <button type="button" onClick={() => show(fault)}>
                            <span class="place">{placeText(settled, fault)}</span>
                            <span class="text">{fault.message}</span>
                        </button>
                    </li>
                ))}
            </ul>
        </div>
    );
}

function placeText(text: string, fault: Fault): string {
    const { line, column } = placeOf(text, fault.at);
    return `Line ${line}, column ${column}`;
}
