import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Link } from '../route/router';
import './Tabs.css';

export interface Tab {
    /** The last segment of the tab's path. */
    readonly path: string;
    readonly name: string;
    readonly count?: number | undefined;
}

interface TabsProps {
    readonly base: string;
    readonly tabs: readonly Tab[];
    readonly current: string;
    /** The accessible name, for a page with several sets of tabs. */
    readonly label?: string;
}

/** Tabs that each have their own URL. */
export function Tabs({ base, tabs, current, label = 'Tabs' }: TabsProps): JSX.Element {
    const element = useRef<HTMLElement>(null);
    // On a phone, the current tab may be off screen.
    // biome-ignore lint/correctness/useExhaustiveDependencies: scroll whenever the current tab changes
    useEffect(() => {
        const bar = element.current;
        const tab = bar?.querySelector<HTMLElement>('[aria-current]');
        if (bar && tab) {
            bar.scrollLeft = tab.offsetLeft - (bar.clientWidth - tab.offsetWidth) / 2;
        }
    }, [current]);
    return (
        <nav ref={element} class="tabs no-print" aria-label={label}>
            {tabs.map((tab) => (
                <Link
                    key={tab.path}
                    to={base === '' ? tab.path : `${base}/${tab.path}`}
                    aria-current={tab.path === current ? 'page' : undefined}
                >
                    {tab.name}
                    {tab.count !== undefined && <span class="tabs-count">{tab.count}</span>}
                </Link>
            ))}
        </nav>
    );
}
