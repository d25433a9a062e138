import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from './directories';

/** The executable under test: PRAETOR_EXECUTABLE, or this checkout's launcher. */
export const EXECUTABLE = process.env.PRAETOR_EXECUTABLE ?? join(ROOT, 'praetor');

/** Runs agents in turn in a warm JVM, if BrowserTest provides one. SIGINT stops such an agent, and it cannot crash. */
export const WARM_EXECUTABLE = process.env.PRAETOR_WARM_EXECUTABLE ?? EXECUTABLE;

/** Runs before all tests, because the launcher rebuilds stale sources and that would exceed the test timeout. */
export default function build(): void {
    execFileSync(EXECUTABLE, ['version'], { stdio: ['ignore', 'ignore', 'inherit'] });
}
