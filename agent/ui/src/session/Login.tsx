import type { JSX } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { Dialog } from '../part/dialogs';
import { notify } from '../part/notices';
import { Segments } from '../part/Segments';
import { useDatacenter } from '../route/router';
import { visible } from '../text/visible';
import { BootstrapToken } from './BootstrapToken';
import { LoginByMethod } from './LoginByMethod';
import { LoginByToken } from './LoginByToken';
import { type LoginMode, useLoginMode } from './loginMode';
import { NewSecret } from './NewSecret';
import { OidcButtons } from './OidcButtons';
import { type Session, session, setSession, TOKEN_CHANGED } from './token';

/** Hosts the login dialog and the dialog for new secrets. Render it once. */
export function Login(): JSX.Element {
    const [mode, close] = useLoginMode();
    return (
        <>
            {mode && <LoginDialog key={mode} first={mode} onClose={close} />}
            <NewSecret />
        </>
    );
}

const MODES = [
    ['token', 'Token'],
    ['method', 'Auth method'],
    ['first', 'New cluster'],
] as const;

const FORMS = { token: LoginByToken, method: LoginByMethod, first: BootstrapToken };

function LoginDialog({ first, onClose }: { first: LoginMode; onClose: () => void }): JSX.Element {
    const datacenter = useDatacenter();
    const [mode, setMode] = useState(first);
    const [isKept, setKept] = useState(false);
    const Form = FORMS[mode];
    // A login in another window also ends this one.
    useLayoutEffect(() => {
        const before = session()?.secret;
        const check = () => mode !== 'first' && ![before, undefined].includes(session()?.secret) && onClose();
        window.addEventListener(TOKEN_CHANGED, check);
        return () => window.removeEventListener(TOKEN_CHANGED, check);
    }, [mode, onClose]);
    const enter = (next: Session) => {
        setSession(next, isKept);
        notify(`Logged in as ${visible(next.name || next.accessor)}.`);
        onClose();
    };
    return (
        <Dialog title="Log in" onClose={onClose} hasNoDraft>
            <OidcButtons datacenter={datacenter} isKept={isKept} />
            <Segments label="Login method" options={MODES} value={mode} onChoose={setMode} />
            <Form datacenter={datacenter} onEnter={enter}>
                <label class="row">
                    <input
                        type="checkbox"
                        checked={isKept}
                        onChange={(event) => setKept(event.currentTarget.checked)}
                    />
                    Stay logged in on this computer
                </label>
            </Form>
        </Dialog>
    );
}
