import type { JSX } from 'preact';

interface TextFieldProps {
    readonly label: string;
    readonly value: string;
    readonly onChange: (value: string) => void;
    readonly required?: boolean;
    readonly placeholder?: string;
    readonly hint?: string;
    /** The ID of a list of suggestions. */
    readonly list?: string;
}

export function TextField({ label, hint, onChange, ...input }: TextFieldProps): JSX.Element {
    return (
        <label class="field">
            <span class="name">{label}</span>
            <input
                class="input"
                type="text"
                spellcheck={false}
                autocomplete="off"
                onInput={(event) => onChange(event.currentTarget.value)}
                {...input}
            />
            {hint && <span class="hint">{hint}</span>}
        </label>
    );
}

interface SelectFieldProps<Value extends string> {
    readonly label: string;
    /** The labels by value. */
    readonly options: Readonly<Record<Value, string>>;
    readonly value: Value;
    readonly onChange: (value: Value) => void;
}

export function SelectField<Value extends string>({
    label,
    options,
    value,
    onChange,
}: SelectFieldProps<Value>): JSX.Element {
    return (
        <label class="field">
            <span class="name">{label}</span>
            <select class="input" value={value} onChange={(event) => onChange(event.currentTarget.value as Value)}>
                {Object.entries<string>(options).map(([key, name]) => (
                    <option key={key} value={key}>
                        {name}
                    </option>
                ))}
            </select>
        </label>
    );
}
