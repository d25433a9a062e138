import { fileURLToPath } from 'node:url';

function below(path: string): string {
    return fileURLToPath(new URL(path, import.meta.url));
}

/** The root of the checkout. */
export const ROOT = below('../../../..');

/** The directory for all output of a test run. */
export const RESULTS = below('../../target/browser');
