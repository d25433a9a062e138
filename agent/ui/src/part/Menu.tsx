import type { JSX, TargetedKeyboardEvent } from 'preact';
import { useId, useRef } from 'preact/hooks';
import type { Needs } from '../session/permissions';
import { useDenial } from '../session/usePermission';
import { Icon, type IconName } from './Icon';
import './Menu.css';

export interface MenuItem {
    readonly name: string;
    readonly icon: IconName;
    readonly onChoose: () => void;
    readonly isDangerous?: boolean;
    readonly needs?: Needs;
}

interface MenuProps {
    /** The button's label. Visible only to screen readers if `isBare` is set. */
    readonly name: string;
    readonly isBare?: boolean;
    readonly items: readonly MenuItem[];
}

/** A button that opens a menu. The browser closes it on Escape or an outside click. */
export function Menu({ name, isBare = false, items }: MenuProps): JSX.Element {
    const id = useId();
    const button = useRef<HTMLButtonElement>(null);
    const list = useRef<HTMLDivElement>(null);
    const place = () => {
        const from = button.current?.getBoundingClientRect();
        if (from && list.current) {
            list.current.style.top = `${from.bottom + 4}px`;
            list.current.style.right = `${Math.max(8, document.documentElement.clientWidth - from.right)}px`;
        }
    };
    const move = (event: TargetedKeyboardEvent<HTMLDivElement>) => {
        const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
        if (step !== 0) {
            event.preventDefault();
            const all = [...event.currentTarget.querySelectorAll('button')];
            const index = all.indexOf(document.activeElement as HTMLButtonElement);
            all.at((index + step) % all.length)?.focus();
        }
    };
    return (
        <>
            <button
                ref={button}
                type="button"
                class={isBare ? 'button bare' : 'button'}
                popovertarget={id}
                title={isBare ? name : undefined}
            >
                <span class={isBare ? 'visually-hidden' : undefined}>{name}</span>
                <Icon name={isBare ? 'more' : 'down'} size={isBare ? 18 : 14} />
            </button>
            <div
                ref={list}
                id={id}
                popover="auto"
                class="menu"
                role="menu"
                aria-label={name}
                tabIndex={-1}
                onBeforeToggle={place}
                onToggle={(event) => event.newState === 'open' && list.current?.querySelector('button')?.focus()}
                onKeyDown={move}
            >
                {items.map((item) => (
                    <Item key={item.name} item={item} onClose={() => list.current?.hidePopover()} />
                ))}
            </div>
        </>
    );
}

/** A denied item stays focusable, and shows the reason below its name. */
function Item({ item, onClose }: { item: MenuItem; onClose: () => void }): JSX.Element {
    const id = useId();
    const denial = useDenial(item.needs ?? []);
    return (
        <button
            type="button"
            role="menuitem"
            class={item.isDangerous && !denial ? 'danger' : undefined}
            aria-label={denial && item.name}
            aria-disabled={denial ? true : undefined}
            aria-describedby={denial && id}
            onClick={() => {
                if (!denial) {
                    onClose();
                    item.onChoose();
                }
            }}
        >
            <Icon name={item.icon} size={16} />
            <span>
                {item.name}
                {denial && <small id={id}>{denial}</small>}
            </span>
        </button>
    );
}
