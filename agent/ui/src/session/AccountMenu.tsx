import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Token } from '../api/acl';
import { type ApiError, read, withQuery } from '../api/client';
import { Icon } from '../part/Icon';
import { attempt } from '../part/notices';
import { Visible } from '../part/Visible';
import { Link, useDatacenter } from '../route/router';
import { settings } from '../settings';
import { lengthOf } from '../text/time';
import { openLogin } from './loginMode';
import { logOut, restoreOwnToken } from './ownToken';
import { useSession } from './useSession';
import './AccountMenu.css';

/** The login button or account menu. Hidden if ACLs are disabled and there is no session. */
export function AccountMenu(): JSX.Element | null {
    const session = useSession();
    if (session !== null) {
        return <Menu key={session.accessor} />;
    }
    if (!settings.aclsEnabled) {
        return null;
    }
    return (
        <button type="button" class="button" onClick={openLogin}>
            Log in
        </button>
    );
}

const ID = 'account-menu';

function Menu(): JSX.Element | null {
    const session = useSession();
    const datacenter = useDatacenter();
    const menu = useRef<HTMLDivElement>(null);
    const [own, setOwn] = useState<Token | ApiError | undefined>(undefined);
    if (session === null) {
        return null;
    }
    const close = () => menu.current?.hidePopover();
    const load = () =>
        read<Token>(withQuery('/v1/acl/token/self', { dc: session.datacenter ?? datacenter })).then(
            ({ value }) => setOwn(value),
            setOwn,
        );
    const name = session.name || session.accessor.slice(0, 8);
    return (
        <>
            <button type="button" class={session.before ? 'button account other' : 'button account'} popovertarget={ID}>
                <Icon name="user" size={16} />
                <span class="cut">
                    <Visible text={name} />
                </span>
            </button>
            <div
                ref={menu}
                id={ID}
                popover="auto"
                class="account-menu"
                onToggle={(event) => event.newState === 'open' && void load()}
            >
                <div class="account-head">
                    <strong>
                        <Visible text={name} />
                    </strong>
                    <span class="soft mono">{session.accessor}</span>
                    {own !== undefined && <Permissions own={own} />}
                </div>
                <Link to={`acls/tokens/${session.accessor}`} onClick={close}>
                    My token
                </Link>
                <Link to="acls/why" onClick={close}>
                    Check access
                </Link>
                <Link to="settings" onClick={close}>
                    Settings
                </Link>
                <button type="button" onClick={openLogin}>
                    Log in with another token
                </button>
                {session.before && (
                    <button type="button" onClick={restoreOwnToken}>
                        Switch back to <Visible text={session.before.name || session.before.accessor.slice(0, 8)} />
                    </button>
                )}
                <button type="button" onClick={() => attempt(logOut, 'Logged out.')}>
                    Log out
                </button>
            </div>
        </>
    );
}

function Permissions({ own }: { own: Token | ApiError }): JSX.Element {
    if (own instanceof Error) {
        return <span class="soft text">{own.message}</span>;
    }
    const links = [...(own.Policies ?? []), ...(own.Roles ?? [])].map((link) => link.Name);
    const identities = [
        ...(own.ServiceIdentities ?? []).map((each) => each.ServiceName),
        ...(own.NodeIdentities ?? []).map((each) => each.NodeName),
        ...(own.TemplatedPolicies ?? []).map((each) => each.TemplateName),
    ];
    return (
        <>
            <span>
                {[...links, ...identities].map((each) => (
                    <span key={each} class="tag cut">
                        {each}
                    </span>
                ))}
                {links.length + identities.length === 0 && <span class="soft">No policies</span>}
            </span>
            {own.ExpirationTime && (
                <span class="soft">Expires in {lengthOf(Date.parse(own.ExpirationTime) - Date.now())}</span>
            )}
        </>
    );
}
