let found: Promise<string> | undefined;

/**
 * The prefix of API paths. A reverse proxy that serves the UI at /consul/ui/ may serve the API at /consul/v1/ or at /v1/. A request without a token
 * finds out which, so that the token is never sent to another application on the same host.
 */
export function apiRoot(): Promise<string> {
    found ??= find().catch((failure) => {
        found = undefined;
        throw failure;
    });
    return found;
}

async function find(): Promise<string> {
    const basePath = new URL(document.baseURI).pathname;
    const parent = basePath.replace(/\/[^/]*\/$/, '');
    if (parent === '' || parent === basePath) {
        return '';
    }
    const response = await fetch(`${parent}/v1/agent/version`, { cache: 'no-store' });
    if (response.status >= 500) {
        throw new Error(`${response.url} returned status ${response.status}.`);
    }
    return response.ok && (await response.text()).includes('"HumanVersion"') ? parent : '';
}
