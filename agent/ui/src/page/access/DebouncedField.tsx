import type { JSX } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';

interface DebouncedFieldProps {
    readonly name: string;
    readonly value: string;
    readonly placeholder: string;
    readonly hint?: string;
    /** Suggested values and their descriptions. */
    readonly options?: readonly (readonly [string, string])[];
    readonly onChange: (value: string) => void;
}

/** The debounce delay, in milliseconds. */
const DEBOUNCE_MS = 250;

/** A text field that reports its value once the user stops typing. */
export function DebouncedField({
    name,
    value,
    placeholder,
    hint,
    options = [],
    onChange,
}: DebouncedFieldProps): JSX.Element {
    const [text, setText] = useState(value);
    const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
    const id = useId();
    useLayoutEffect(() => setText(value), [value]);
    useLayoutEffect(() => () => clearTimeout(timer.current), []);
    const change = (next: string) => {
        setText(next);
        clearTimeout(timer.current);
        timer.current = setTimeout(() => onChange(next), DEBOUNCE_MS);
    };
    return (
        <label class="field">
            <span class="name">{name}</span>
            <input
                class="input"
                placeholder={placeholder}
                list={id}
                autocomplete="off"
                spellcheck={false}
                value={text}
                onInput={(event) => change(event.currentTarget.value)}
            />
            <datalist id={id}>
                {options.map(([option, meaning]) => (
                    <option key={option} value={option}>
                        {meaning}
                    </option>
                ))}
            </datalist>
            {hint !== undefined && <span class="hint text">{hint}</span>}
        </label>
    );
}
