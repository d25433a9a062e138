import type { ComponentChildren, JSX } from 'preact';
import { ShortcutList } from '../../frame/Shortcuts';
import { type Theme, useTheme } from '../../frame/theme';
import { Facts } from '../../part/Facts';
import { attempt } from '../../part/notices';
import { Page } from '../../part/Page';
import { Segments } from '../../part/Segments';
import { Visible } from '../../part/Visible';
import { openLogin } from '../../session/loginMode';
import { logOut } from '../../session/ownToken';
import { useShortcuts } from '../../session/shortcuts';
import { isKept, setSession } from '../../session/token';
import { useSession } from '../../session/useSession';
import { settings } from '../../settings';
import './Settings.css';

const THEMES: readonly (readonly [Theme, string])[] = [
    ['system', 'System'],
    ['light', 'Light'],
    ['dark', 'Dark'],
];

/** User preferences, stored in this browser. */
export function Settings(): JSX.Element {
    const [theme, setTheme] = useTheme();
    return (
        <Page title="Settings">
            <p class="soft">These settings are stored in this browser.</p>
            <Part title="Theme">
                <Segments label="Theme" options={THEMES} value={theme} onChoose={setTheme} />
            </Part>
            {settings.aclsEnabled && (
                <Part title="Login">
                    <OwnLogin />
                </Part>
            )}
            <Part title="Keyboard">
                <Keyboard />
            </Part>
            <Part title="Dashboards">
                <Dashboards />
            </Part>
        </Page>
    );
}

function Part({ title, children }: { title: string; children: ComponentChildren }): JSX.Element {
    return (
        <section class="card settings-part">
            <h2>{title}</h2>
            <div class="stack">{children}</div>
        </section>
    );
}

function OwnLogin(): JSX.Element {
    const session = useSession();
    if (session === null) {
        return (
            <div class="row">
                <span>You are not logged in.</span>
                <button type="button" class="button" onClick={openLogin}>
                    Log in
                </button>
            </div>
        );
    }
    return (
        <>
            <div class="row">
                <span class="text">
                    Logged in as{' '}
                    <strong>
                        <Visible text={session.name || session.accessor} />
                    </strong>
                    .
                </span>
                <button type="button" class="button" onClick={() => attempt(logOut, 'Logged out.')}>
                    Log out
                </button>
            </div>
            <label class="row">
                <input
                    type="checkbox"
                    checked={isKept()}
                    onChange={(event) => setSession(session, event.currentTarget.checked)}
                />
                Stay logged in on this computer
            </label>
            <p class="soft">
                {isKept()
                    ? 'Anyone who uses this browser has your permissions until you log out.'
                    : 'You will be logged out when you close the last tab of this UI.'}
            </p>
        </>
    );
}

function Keyboard(): JSX.Element {
    const [isOn, setOn] = useShortcuts();
    return (
        <>
            <ShortcutList />
            <label class="row">
                <input type="checkbox" checked={isOn} onChange={(event) => setOn(event.currentTarget.checked)} />
                Enable single-key shortcuts
            </label>
        </>
    );
}

function Dashboards(): JSX.Element {
    const dashboards = Object.entries(settings.dashboards);
    if (dashboards.length === 0) {
        return (
            <p class="soft">
                None configured. To show a dashboard link on each service, add this to the agent configuration:{' '}
                <code>{'ui_config { dashboard_url_templates { service = "https://…" } }'}</code>.
            </p>
        );
    }
    return (
        <Facts facts={dashboards.map(([kind, address]) => [`For each ${kind}`, <code key={kind}>{address}</code>])} />
    );
}
