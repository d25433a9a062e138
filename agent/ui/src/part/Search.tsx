import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useParameter } from '../route/router';
import { Icon } from './Icon';
import './Search.css';

interface SearchProps {
    /** Describes the search syntax, such as "by name, tag:blue, node:web1". */
    readonly hint: string;
    /** The number of matching rows and the total. */
    readonly shown?: number;
    readonly total?: number;
    /** Filter controls next to the field. */
    readonly children?: ComponentChildren;
}

/** The debounce delay before updating the URL, in milliseconds. */
const DEBOUNCE_MS = 120;

/** The filter field above a list. Its text is stored in the `filter` parameter, so a link reproduces the view. */
export function Search({ hint, shown, total, children }: SearchProps): JSX.Element {
    const [filter, setFilter] = useParameter('filter');
    const [text, setText] = useState(filter);
    const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
    useLayoutEffect(() => setText(filter), [filter]);
    useLayoutEffect(() => () => clearTimeout(timer.current), []);
    const change = (value: string) => {
        setText(value);
        clearTimeout(timer.current);
        timer.current = setTimeout(() => setFilter(value), DEBOUNCE_MS);
    };
    return (
        <div class="search row no-print" role="search">
            <label class="search-field">
                <span class="visually-hidden">Search {hint}</span>
                <Icon name="search" size={16} />
                <input
                    class="input"
                    type="search"
                    placeholder={`Search ${hint}`}
                    value={text}
                    spellcheck={false}
                    autocomplete="off"
                    onInput={(event) => change(event.currentTarget.value)}
                    onKeyDown={(event) => {
                        if (event.key === 'ArrowDown') {
                            event.preventDefault();
                            document.querySelector<HTMLElement>('.list-row .list-link')?.focus();
                        }
                    }}
                />
            </label>
            {children}
            {total !== undefined && (
                <span class="soft push" role="status">
                    {shown === total
                        ? total.toLocaleString('en')
                        : `${shown?.toLocaleString('en')} of ${total.toLocaleString('en')}`}
                </span>
            )}
        </div>
    );
}

interface ChoiceProps {
    readonly name: string;
    /** The query parameter that stores the selection. */
    readonly parameter: string;
    /** Values and their labels. The first option means no filter. */
    readonly options: readonly (readonly [string, string])[];
}

/** A filter dropdown whose selection is stored in the URL. */
export function Choice({ name, parameter, options }: ChoiceProps): JSX.Element {
    const [value, setValue] = useParameter(parameter);
    return (
        <select
            class="input search-choice"
            aria-label={name}
            value={value}
            onChange={(event) => setValue(event.currentTarget.value)}
        >
            {options.map(([each, text]) => (
                <option key={each} value={each}>
                    {text}
                </option>
            ))}
            {/* Bookmarked URLs may have several comma-separated values. */}
            {!options.some(([each]) => each === value) && <option value={value}>{value.replaceAll(',', ', ')}</option>}
        </select>
    );
}
