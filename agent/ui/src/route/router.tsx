import type { ComponentChildren, JSX, TargetedMouseEvent } from 'preact';
import { createContext } from 'preact';
import { useCallback, useContext, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { basePath, settings } from '../settings';
import { type Place, parsePlace } from './address';

interface Address extends Place {
    readonly query: URLSearchParams;
}

function current(): Address {
    const { pathname, search } = window.location;
    const place = parsePlace(pathname.startsWith(basePath) ? pathname.slice(basePath.length) : '');
    return { ...place, query: new URLSearchParams(search) };
}

const AddressContext = createContext<Address>({ datacenter: '', segments: [], query: new URLSearchParams() });

/** The window event dispatched when the UI itself changes the URL. Browsers dispatch only `popstate`. */
const MOVED = 'praetor:moved';

/** The current position in the browser history, tracked so that a Back navigation can be undone. */
let position = positionNow();

function positionNow(): number {
    return Number((window.history.state as { position?: number } | null)?.position ?? 0);
}

/** Called before navigating away. Resolves to whether navigation may proceed. */
type Guard = () => Promise<boolean>;
let guard: Guard | undefined;

/** Installs a navigation guard, for example for unsaved changes. Returns a function that removes it. */
export function guardPage(next: Guard): () => void {
    guard = next;
    return () => {
        guard = guard === next ? undefined : guard;
    };
}

async function leaveFor(go: () => void): Promise<void> {
    if (guard === undefined || (await guard())) {
        guard = undefined;
        go();
    }
}

/** Provides the current URL to its descendants. */
export function Router({ children }: { children: ComponentChildren }): JSX.Element {
    const [address, setAddress] = useState(current);
    useLayoutEffect(() => {
        const read = () => setAddress(current());
        const step = () => {
            const steps = positionNow() - position;
            if (steps !== 0 && guard !== undefined) {
                window.history.go(-steps);
                void leaveFor(() => window.history.go(steps));
                return;
            }
            position += steps;
            read();
        };
        window.addEventListener('popstate', step);
        window.addEventListener(MOVED, read);
        return () => {
            window.removeEventListener('popstate', step);
            window.removeEventListener(MOVED, read);
        };
    }, []);
    return <AddressContext.Provider value={address}>{children}</AddressContext.Provider>;
}

export function useAddress(): Address {
    return useContext(AddressContext);
}

export function useDatacenter(): string {
    return useAddress().datacenter || settings.datacenter;
}

/** Returns the absolute URL path for a path relative to the datacenter, such as `services/web/instances`. */
export function addressOf(datacenter: string, path: string): string {
    return `${basePath}${encodeURIComponent(datacenter)}/${path}`;
}

/** Navigates to an absolute URL path, as a link click does. */
export function navigate(address: string, replace = false): void {
    if (replace) {
        window.history.replaceState({ position }, '', address);
        window.dispatchEvent(new Event(MOVED));
        return;
    }
    void leaveFor(() => {
        const before = window.location.pathname;
        position += 1;
        window.history.pushState({ position }, '', address);
        window.dispatchEvent(new Event(MOVED));
        // Keep the scroll position if only the query string changed.
        if (window.location.pathname !== before) {
            window.scrollTo(0, 0);
        }
    });
}

/** Navigates to a path relative to the current datacenter. */
export function useNavigate(): (path: string, replace?: boolean) => void {
    const datacenter = useDatacenter();
    return useCallback((path, replace = false) => navigate(addressOf(datacenter, path), replace), [datacenter]);
}

interface LinkProps {
    /** A path relative to the current datacenter. */
    readonly to: string;
    /** Defaults to the current one. */
    readonly datacenter?: string;
    readonly children: ComponentChildren;
    readonly class?: string;
    readonly title?: string;
    readonly 'aria-current'?: 'page' | undefined;
    readonly 'aria-label'?: string;
    readonly onClick?: () => void;
}

/** An internal link. Clicks with a modifier key or another mouse button are left to the browser. */
export function Link({ to, datacenter, onClick, ...rest }: LinkProps): JSX.Element {
    const own = useDatacenter();
    const address = addressOf(datacenter ?? own, to);
    const follow = (event: TargetedMouseEvent<HTMLAnchorElement>) => {
        onClick?.();
        const isPlain = event.button === 0 && !(event.metaKey || event.ctrlKey || event.shiftKey || event.altKey);
        if (isPlain) {
            event.preventDefault();
            navigate(address);
        }
    };
    return <a {...rest} href={address} onClick={follow} />;
}

/** Returns a query parameter and its setter. An empty value removes the parameter from the URL. */
export function useParameter(name: string, fallback = ''): [string, (value: string) => void] {
    const { query } = useAddress();
    const set = useCallback(
        (value: string) => {
            const changed = new URL(window.location.href);
            if (value === fallback || value === '') {
                changed.searchParams.delete(name);
            } else {
                changed.searchParams.set(name, value);
            }
            navigate(changed.pathname + changed.search, true);
        },
        [name, fallback],
    );
    const value = query.get(name) ?? fallback;
    return useMemo(() => [value, set], [value, set]);
}
