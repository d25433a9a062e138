import type { JSX } from 'preact';

interface Named {
    readonly Name: string;
    readonly Description: string;
}

/** The name and description of a policy or role. Servers restrict the characters in names. */
export function NameFields({
    value,
    onChange,
}: {
    value: Named;
    onChange: (part: Partial<Named>) => void;
}): JSX.Element {
    return (
        <>
            <label class="field">
                <span class="name">Name</span>
                <input
                    class="input"
                    required
                    maxLength={128}
                    pattern="[A-Za-z0-9_\-]+(/[A-Za-z0-9_\-]+)?"
                    title="Use letters, digits, hyphens and underscores"
                    spellcheck={false}
                    autocomplete="off"
                    value={value.Name}
                    onInput={(event) => onChange({ Name: event.currentTarget.value })}
                />
            </label>
            <label class="field">
                <span class="name">Description</span>
                <input
                    class="input"
                    value={value.Description}
                    onInput={(event) => onChange({ Description: event.currentTarget.value })}
                />
            </label>
        </>
    );
}
