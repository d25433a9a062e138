import type { JSX } from 'preact';
import type { HttpMatch, NamedMatch, Permission } from '../../api/mesh';
import { SelectField, TextField } from './fields';
import { kindOf, PATH_KINDS, VALUE_KINDS } from './intentions';

export const NEW_PERMISSION: Permission = { Action: 'allow', HTTP: { PathPrefix: '/' } };

const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS', 'CONNECT', 'TRACE'];

interface Props<T> {
    readonly value: T;
    readonly onChange: (value: T) => void;
}

/** Replaces the item at an index with any number of items. */
const spliced = <T,>(list: readonly T[], index: number, ...items: T[]) => [
    ...list.slice(0, index),
    ...items,
    ...list.slice(index + 1),
];

const without = <T extends object>(value: T, keys: object) =>
    Object.fromEntries(Object.entries(value).filter(([key]) => !(key in keys))) as T;

/** Edits the ordered permissions of an L7 intention. Keeps the parts that it has no fields for, such as JWT claims. */
export function PermissionFields({ value, onChange }: Props<readonly Permission[]>): JSX.Element {
    return (
        <>
            <p class="soft">
                The first matching permission applies. Other requests get the default policy. The destination’s protocol
                must be http, http2 or grpc.
            </p>
            {value.map((permission, index) => (
                <fieldset key={index} class="card mesh-card stack" aria-label={`Permission ${index + 1}`}>
                    <OnePermission value={permission} onChange={(next) => onChange(spliced(value, index, next))} />
                    <div class="row">
                        <button
                            type="button"
                            class="button small"
                            disabled={index === 0}
                            onClick={() =>
                                onChange([
                                    ...value.slice(0, index - 1),
                                    permission,
                                    ...spliced(value, index).slice(index - 1),
                                ])
                            }
                        >
                            Move up
                        </button>
                        <button
                            type="button"
                            class="button small danger"
                            disabled={value.length === 1}
                            onClick={() => onChange(spliced(value, index))}
                        >
                            Remove permission
                        </button>
                    </div>
                </fieldset>
            ))}
            <p>
                <button type="button" class="button" onClick={() => onChange([...value, NEW_PERMISSION])}>
                    Add permission
                </button>
            </p>
        </>
    );
}

function OnePermission({ value, onChange }: Props<Permission>): JSX.Element {
    const http = value.HTTP ?? {};
    const { Methods = [], Header = [] } = http;
    const kind = kindOf(PATH_KINDS, http) ?? 'PathPrefix';
    const change = (part: HttpMatch) => onChange({ ...value, HTTP: { ...http, ...part } });
    const setPath = (next: string, path = '') =>
        onChange({ ...value, HTTP: { ...without(http, PATH_KINDS), [next]: path } });
    return (
        <>
            <div class="mesh-fields">
                <SelectField
                    label="Effect"
                    options={{ allow: 'Allow', deny: 'Deny' }}
                    value={value.Action}
                    onChange={(Action) => onChange({ ...value, Action })}
                />
                <SelectField
                    label="If the path"
                    options={PATH_KINDS}
                    value={kind}
                    onChange={(next) => setPath(next, http[kind])}
                />
                <TextField
                    label="Path"
                    placeholder="Any path"
                    value={http[kind] ?? ''}
                    onChange={(path) => setPath(kind, path)}
                />
            </div>
            <div class="row" role="group" aria-label="Methods">
                <span class="soft">{Methods.length === 0 ? 'Any method, or only:' : 'Only these methods:'}</span>
                {METHODS.map((method) => (
                    <Checkbox
                        key={method}
                        label={method}
                        value={Methods.includes(method)}
                        onChange={(isOn) =>
                            change({ Methods: isOn ? [...Methods, method] : Methods.filter((each) => each !== method) })
                        }
                    />
                ))}
            </div>
            {Header.map((header, index) => (
                <HeaderFields
                    key={index}
                    value={header}
                    onChange={(next) => change({ Header: spliced(Header, index, next) })}
                    onRemove={() => change({ Header: spliced(Header, index) })}
                />
            ))}
            <p>
                <button
                    type="button"
                    class="button small"
                    onClick={() => change({ Header: [...Header, { Name: '', Exact: '' }] })}
                >
                    Add header
                </button>
            </p>
            {Boolean(value.JWT) && <p class="soft">Also requires a JWT. Edit that in the config entry.</p>}
        </>
    );
}

function HeaderFields({ value, onChange, onRemove }: Props<NamedMatch> & { onRemove: () => void }): JSX.Element {
    const kind = kindOf(VALUE_KINDS, value) ?? 'Exact';
    const text = kind === 'Present' ? '' : (value[kind] ?? '');
    const set = (next: string, to: string) => {
        // Servers accept IgnoreCase only with a plain comparison.
        const kept = without(
            value,
            next === 'Present' || next === 'Regex' ? { ...VALUE_KINDS, IgnoreCase: '' } : VALUE_KINDS,
        );
        onChange({ ...kept, [next]: next === 'Present' || to });
    };
    return (
        <div class="mesh-fields">
            <TextField label="Header" required value={value.Name} onChange={(Name) => onChange({ ...value, Name })} />
            <SelectField label="Comparison" options={VALUE_KINDS} value={kind} onChange={(next) => set(next, text)} />
            {kind !== 'Present' && <TextField label="Value" required value={text} onChange={(to) => set(kind, to)} />}
            <div class="row">
                <Checkbox
                    label="Invert"
                    value={value.Invert ?? false}
                    onChange={(Invert) => onChange({ ...value, Invert })}
                />
                {kind !== 'Present' && kind !== 'Regex' && (
                    <Checkbox
                        label="Ignore case"
                        value={value.IgnoreCase ?? false}
                        onChange={(IgnoreCase) => onChange({ ...value, IgnoreCase })}
                    />
                )}
                <button type="button" class="button small" onClick={onRemove}>
                    Remove header
                </button>
            </div>
        </div>
    );
}

function Checkbox({ label, value, onChange }: Props<boolean> & { label: string }): JSX.Element {
    return (
        <label class="mesh-checkbox">
            <input type="checkbox" checked={value} onChange={(event) => onChange(event.currentTarget.checked)} />
            {label}
        </label>
    );
}
