import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { LaunchOptions } from '@playwright/test';

/** In order of preference. The headless shell needs two thirds of the CPU time of the full browser. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];

function isExecutable(path: string): boolean {
    try {
        accessSync(path, constants.X_OK);
        return true;
    } catch {
        return false;
    }
}

/** Returns the path in PRAETOR_CHROMIUM, or a Chromium on the PATH. Never downloads a browser. */
function chromium(): string {
    const named = process.env.PRAETOR_CHROMIUM;
    const folders = (process.env.PATH ?? '').split(delimiter);
    const found = named ?? NAMES.flatMap((name) => folders.map((folder) => join(folder, name))).find(isExecutable);
    if (found === undefined) {
        throw new Error('Chromium not found. Install it or set PRAETOR_CHROMIUM.');
    }
    return found;
}

/** Launch options that resolve only 127.0.0.1, so neither a page nor the browser itself can reach another host. */
export function browser(): LaunchOptions {
    return {
        executablePath: chromium(),
        args: ['--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1', '--no-proxy-server'],
    };
}
