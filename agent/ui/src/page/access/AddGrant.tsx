import type { JSX, TargetedKeyboardEvent } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useLive } from '../../api/live';
import { useDatacenter } from '../../route/router';
import { type Grant, type GrantKind, KINDS } from './grants';
import { useNames } from './useNames';

interface AddGrantProps {
    readonly kinds: readonly GrantKind[];
    /** Called with the permission in the fields whenever it changes, or with undefined if there is none. */
    readonly onType: (grant: Grant | undefined) => void;
    /** Called when the fields are cleared to make room for the next permission. */
    readonly onAdd: () => void;
}

const HINTS: Readonly<Record<GrantKind, string>> = {
    policy: 'A set of ACL rules.',
    role: 'A named group of policies and identities.',
    service: 'Allows registering this service and its proxy, and discovering all services.',
    node: 'Allows registering this node and discovering all services. Each agent needs one.',
    template: 'A built-in templated policy.',
};

/** The row for adding a permission. What is typed counts at once; “Add” only clears the row for the next one. */
export function AddGrant({ kinds, onType, onAdd }: AddGrantProps): JSX.Element {
    const own = useDatacenter();
    const all = useLive<readonly string[]>('/v1/catalog/datacenters').value ?? [own];
    const [kind, setKind] = useState<GrantKind>(kinds[0] ?? 'policy');
    const [name, setName] = useState('');
    const [about, setAbout] = useState('');
    const [datacenter, setDatacenter] = useState('');
    const field = useRef<HTMLInputElement>(null);
    const id = useId();
    const names = useNames(kind);
    const known = names.find((each) => each.name === name.trim());
    const needsAbout = kind === 'template' && (known?.needsName ?? false);
    const hasPlace = all.length > 1 && kind !== 'policy' && kind !== 'role';
    const isReady = name.trim() !== '' && (!needsAbout || about.trim() !== '');

    const grant: Grant = {
        kind,
        name: name.trim(),
        ...(known?.id !== undefined && { id: known.id }),
        ...(needsAbout && { about: about.trim() }),
        datacenters: hasPlace && datacenter !== '' ? [datacenter] : kind === 'node' ? [own] : [],
    };
    const typed = isReady ? grant : undefined;
    // biome-ignore lint/correctness/useExhaustiveDependencies: compares the permission by value
    useLayoutEffect(() => onType(typed), [JSON.stringify(typed)]);

    const commit = () => {
        onAdd();
        setName('');
        setAbout('');
    };
    useLayoutEffect(() => {
        const form = field.current?.form;
        form?.addEventListener('submit', commit);
        return () => form?.removeEventListener('submit', commit);
    });

    const add = () => {
        if (isReady) {
            commit();
            field.current?.focus();
        }
    };

    const addByEnter = (event: TargetedKeyboardEvent<HTMLInputElement>) => {
        if (event.key === 'Enter' && !event.isComposing && name.trim() !== '') {
            event.preventDefault();
            add();
        }
    };
    return (
        <div class="grants-add">
            <div class="row">
                <select
                    class="input"
                    aria-label="Permission type"
                    value={kind}
                    onChange={(event) => setKind(event.currentTarget.value as GrantKind)}
                >
                    {kinds.map((each) => (
                        <option key={each} value={each}>
                            {KINDS[each]}
                        </option>
                    ))}
                </select>
                <input
                    ref={field}
                    class="input"
                    aria-label={`${KINDS[kind]} name`}
                    placeholder="Name"
                    list={id}
                    autocomplete="off"
                    spellcheck={false}
                    value={name}
                    onInput={(event) => setName(event.currentTarget.value)}
                    onKeyDown={addByEnter}
                />
                <datalist id={id}>
                    {names.map((each) => (
                        <option key={each.name} value={each.name} />
                    ))}
                </datalist>
                {needsAbout && (
                    <input
                        class="input"
                        aria-label="Template variable"
                        placeholder="Name variable"
                        required
                        spellcheck={false}
                        value={about}
                        onInput={(event) => setAbout(event.currentTarget.value)}
                        onKeyDown={addByEnter}
                    />
                )}
                {hasPlace && (
                    <select
                        class="input"
                        aria-label="Datacenter"
                        value={datacenter}
                        onChange={(event) => setDatacenter(event.currentTarget.value)}
                    >
                        <option value="">{kind === 'node' ? `In ${own}` : 'In all datacenters'}</option>
                        {all.map((each) => (
                            <option key={each} value={each}>
                                In {each}
                            </option>
                        ))}
                    </select>
                )}
                <button type="button" class="button" disabled={!isReady} onClick={add}>
                    Add
                </button>
            </div>
            <span class="soft">{HINTS[kind]}</span>
        </div>
    );
}
