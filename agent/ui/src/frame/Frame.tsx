import type { ComponentChildren, JSX } from 'preact';
import { useFetched } from '../api/useFetched';
import { useLeaderProbe } from '../api/useOutage';
import { Icon } from '../part/Icon';
import { pathInOtherDatacenter } from '../route/address';
import { addressOf, Link, navigate, useAddress, useDatacenter } from '../route/router';
import { AccountMenu } from '../session/AccountMenu';
import { settings } from '../settings';
import './Frame.css';
import { openFinder } from './Finder';
import { SECTIONS } from './sections';
import { useTheme } from './theme';

/** The layout around every page: navigation, search and the account menu. */
export function Frame({ children }: { children: ComponentChildren }): JSX.Element {
    const first = useAddress().segments[0] || 'overview';
    useLeaderProbe(useDatacenter());
    return (
        <div class="frame">
            <button type="button" class="frame-skip" onClick={() => document.getElementById('main')?.focus()}>
                Skip to content
            </button>
            <header class="frame-bar no-print">
                <Link to="overview" class="frame-logo" aria-label="Praetor home">
                    <img src={new URL('../style/icon.svg', import.meta.url).href} width="24" height="24" alt="" />
                    <span>Praetor</span>
                </Link>
                <Datacenter />
                <button type="button" class="frame-find" onClick={openFinder} aria-keyshortcuts="/ Control+K">
                    <Icon name="search" size={16} />
                    <span class="cut">Search services, nodes, keys…</span>
                    <kbd>/</kbd>
                </button>
                <ThemeSwitch />
                <Link to="settings" class="button bare" title="Settings" aria-label="Settings">
                    <Icon name="settings" />
                </Link>
                <AccountMenu />
            </header>
            <nav class="frame-nav no-print" aria-label="Main">
                {SECTIONS.map((section) => (
                    <Link
                        key={section.path}
                        to={section.path}
                        aria-current={
                            section.path.split('/')[0] === first || section.includes?.includes(first)
                                ? 'page'
                                : undefined
                        }
                    >
                        <Icon name={section.icon} />
                        <span>{section.name}</span>
                    </Link>
                ))}
                <footer class="frame-foot soft">
                    <div>Praetor {settings.praetorVersion}</div>
                    <div>Commit {settings.praetorCommit}</div>
                    <div>Consul API {settings.version}</div>
                </footer>
            </nav>
            {children}
        </div>
    );
}

function Datacenter(): JSX.Element {
    const datacenter = useDatacenter();
    const { segments, query } = useAddress();
    const value = useFetched<readonly string[]>('/v1/catalog/datacenters', datacenter);
    const all = value === undefined || value.includes(datacenter) ? (value ?? [datacenter]) : [...value, datacenter];
    if (all.length < 2) {
        return <span class="frame-datacenter soft text cut">{datacenter}</span>;
    }
    return (
        <select
            class="input frame-datacenter"
            aria-label="Datacenter"
            value={datacenter}
            onChange={(event) =>
                navigate(addressOf(event.currentTarget.value, pathInOtherDatacenter(segments, query.toString())))
            }
        >
            {all.map((each) => (
                <option key={each}>{each}</option>
            ))}
        </select>
    );
}

function ThemeSwitch(): JSX.Element {
    const [, choose] = useTheme();
    const isDark = document.documentElement.dataset.theme === 'dark';
    const name = isDark ? 'Switch to light theme' : 'Switch to dark theme';
    return (
        <button
            type="button"
            class="button bare frame-theme"
            title={name}
            aria-label={name}
            onClick={() => choose(isDark ? 'light' : 'dark')}
        >
            <Icon name={isDark ? 'sun' : 'moon'} />
        </button>
    );
}
