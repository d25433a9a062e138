import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Dialog } from '../part/dialogs';
import { tell } from '../part/notices';
import { Segments } from '../part/Segments';
import { useDatacenter } from '../route/router';
import { visible } from '../text/visible';
import { FirstToken } from './FirstToken';
import { LoginByMethod } from './LoginByMethod';
import { LoginByToken } from './LoginByToken';
import { NewSecret } from './NewSecret';
import { type Session, setSession } from './token';

/** Log in with a token secret, with an auth method, or by bootstrapping a new cluster. */
type Way = 'token' | 'method' | 'first';

let show: ((way: Way | undefined) => void) | undefined;

export function openLogin(): void {
    show?.('token');
}

/** Opens the login dialog on the ACL bootstrap tab. */
export function openFirstToken(): void {
    show?.('first');
}

/** Hosts the login dialog and the dialog for new secrets. Render it once. */
export function Login(): JSX.Element {
    const [way, setWay] = useState<Way | undefined>(undefined);
    useEffect(() => {
        show = setWay;
        return () => {
            show = undefined;
        };
    }, []);
    return (
        <>
            {way && <LoginDialog key={way} first={way} onClose={() => setWay(undefined)} />}
            <NewSecret />
        </>
    );
}

const WAYS = [
    ['token', 'Token'],
    ['method', 'Auth method'],
    ['first', 'New cluster'],
] as const;

const FORMS = { token: LoginByToken, method: LoginByMethod, first: FirstToken };

function LoginDialog({ first, onClose }: { first: Way; onClose: () => void }): JSX.Element {
    const datacenter = useDatacenter();
    const [way, setWay] = useState(first);
    const [isKept, setKept] = useState(false);
    const Form = FORMS[way];
    const enter = (session: Session) => {
        setSession(session, isKept);
        tell(`Logged in as ${visible(session.name || session.accessor)}.`);
        onClose();
    };
    return (
        <Dialog title="Log in" onClose={onClose}>
            <Segments label="Login method" options={WAYS} value={way} onChoose={setWay} />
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
