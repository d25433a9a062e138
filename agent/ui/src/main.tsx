import { render } from 'preact';
import './style/theme.css';
import './style/base.css';
import { Finder } from './frame/Finder';
import { Frame } from './frame/Frame';
import { Shortcuts } from './frame/Shortcuts';
import { pageFor } from './page/pages';
import { Confirmations } from './part/dialogs';
import { Notices, notifyError } from './part/notices';
import { addressOf, navigate, Router, useAddress } from './route/router';
import { logInToDemo, takeDemoSecret } from './session/demoLogin';
import { Login } from './session/Login';
import { OidcCallback } from './session/OidcCallback';
import { CALLBACK_PATH } from './session/oidc';
import { shareSession } from './session/token';
import { settings } from './settings';

function App() {
    const { segments, datacenter } = useAddress();
    if (window.location.pathname === CALLBACK_PATH) {
        return <OidcCallback />;
    }
    const Page = pageFor(segments);
    return (
        <Frame>
            {/* The key resets all state when the datacenter or object changes. All key folders share one page. */}
            <Page key={`${datacenter}/${segments.slice(0, segments[0] === 'kv' ? 1 : 2).join('/')}`} />
            <Finder />
            <Shortcuts />
            <Login />
            <Confirmations />
            <Notices />
        </Frame>
    );
}

function start(root: HTMLElement) {
    if (window.location.pathname.slice(new URL(document.baseURI).pathname.length) === '') {
        navigate(addressOf(settings.datacenter, 'overview'), true);
    }
    render(
        <Router>
            <App />
        </Router>,
        root,
    );
}

const root = document.getElementById('app');
if (root !== null) {
    shareSession();
    const secret = takeDemoSecret();
    if (secret === undefined) {
        start(root);
    } else {
        void logInToDemo(secret)
            .finally(() => start(root))
            .catch(notifyError);
    }
}
